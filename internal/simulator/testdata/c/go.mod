module c

go 1.27.0
