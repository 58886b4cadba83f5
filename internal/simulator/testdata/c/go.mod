module c

go 1.26
