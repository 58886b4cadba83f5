module forks

go 1.26
