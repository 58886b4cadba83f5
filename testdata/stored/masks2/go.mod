module example.com/masks2
