# A replicated counter. It runs, but it is wrong. To find out why:
#
#     hearsay rule check THIS_FILE
#
# Work through the story that the check prints, change the functions and check again.
# You will need a better state than one number. Numbers, strings, tuples, lists, sets,
# dictionaries and dataclasses all work. The functions get copies, which they may change.

TYPE = "counter"


def empty():
    """Return the state of a node that has seen no update."""
    return 0


def apply(state, op):
    """Return the node's state after one of its own updates.

    op.kind    "increment" or "decrement"
    op.amount  how much, as a positive number
    op.node    the ID of this replica, such as "n1", or "n1#2" after n1 has lost its state
    op.number  1 for this replica's first update, 2 for its second, and so on
    op.time    the time on this node's clock
    """
    if op.kind == "increment":
        return state + op.amount
    return state - op.amount


def merge(a, b):
    """Return the state of a node that holds a and receives b.

    States can arrive late, more than once and in any order.
    """
    return a + b


def value(state):
    """Return the integer that the node shows: the sum of all the updates that it has seen."""
    return state
