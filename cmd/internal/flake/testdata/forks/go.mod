module forks

go 1.27.0
