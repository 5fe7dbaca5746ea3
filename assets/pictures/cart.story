rule siblings; nodes 2; manual off
n1+milk
split n1 | n2
n1-milk
n2+eggs
heal everything
