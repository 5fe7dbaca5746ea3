# Can replicas agree and still be wrong? See docs/first-lecture.md.
rule versioned; nodes 3; manual off
n1+1
n1+1; meanwhile n2+1
