module github.com/ijongo/ijongo/linearizable

go 1.17

require github.com/anishathalye/porcupine v1.3.1
