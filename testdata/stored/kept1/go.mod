module example.com/kept1
