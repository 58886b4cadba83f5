module example.com/stored
