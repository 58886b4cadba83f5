module example.com/masks1
