module example.com/goal1
