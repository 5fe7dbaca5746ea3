nodes 30
seed 1
gossip push stop after 1
manual off
n1+1
gossip pull
