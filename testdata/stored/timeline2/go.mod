module example.com/timeline2
