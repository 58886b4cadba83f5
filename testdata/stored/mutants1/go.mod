module example.com/mutants1
