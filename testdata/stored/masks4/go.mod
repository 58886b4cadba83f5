module example.com/masks3
