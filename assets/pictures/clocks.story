names P Q R
P=a
P>m1=b
Q=c
m1>Q=d
R=e
Q>m2=f
m2>R=g
