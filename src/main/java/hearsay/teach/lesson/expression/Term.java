package hearsay.teach.lesson.expression;

import static java.util.stream.Collectors.joining;

import java.util.List;

/// A node in an expression's syntax tree. The parser checks types, so every tree can be evaluated.
sealed interface Term {
  default Value.Type type() {
    return switch (this) {
      case Constant(var value) -> value.type();
      case Call(var function, _) -> function.type();
      case At(var term, _) -> term.type();
      case Every _, Extreme _ -> Value.Type.NODE;
      case Arithmetic _ -> Value.Type.COUNT;
      case Options(boolean isOrder, _) -> isOrder ? Value.Type.RANKING : Value.Type.COUNT;
      case Comparison _, Not _, Junction _, ForEvery _ -> Value.Type.TRUTH;
    };
  }

  default List<Term> parts() {
    return switch (this) {
      case Constant _, Every _ -> List.of();
      case Call(_, var arguments) -> arguments;
      case Junction(_, var operands) -> operands;
      case Options(_, var options) -> options;
      case Arithmetic(_, var left, var right) -> List.of(left, right);
      case Comparison(_, var left, var right) -> List.of(left, right);
      case Not(var term) -> List.of(term);
      case At(var term, _) -> List.of(term);
      case ForEvery(var term) -> List.of(term);
      case Extreme(_, var measure) -> List.of(measure);
    };
  }

  /// Whether the term contains an `every` that is not yet bound by a quantifier.
  default boolean hasUnboundEvery() {
    var isQuantifier = this instanceof ForEvery || this instanceof Extreme;
    return this instanceof Every
        || (!isQuantifier && parts().stream().anyMatch(Term::hasUnboundEvery));
  }

  default boolean isConstant() {
    return parts().stream().allMatch(Term::isConstant);
  }

  private static int precedence(Term term) {
    return switch (term) {
      case Junction junction -> junction.isAnd() ? 1 : 0;
      case Not _ -> 2;
      case Comparison _ -> 3;
      case Arithmetic arithmetic -> arithmetic.sign().equals("*") ? 5 : 4;
      case At _ -> 6;
      case Constant _, Every _, Call _, Extreme _, Options _ -> 7;
      case ForEvery every -> precedence(every.term());
    };
  }

  private static String operand(Term parent, Term part) {
    return precedence(part) > precedence(parent) ? part.toString() : "(" + part + ")";
  }

  record Constant(Value value) implements Term {
    @Override
    public String toString() {
      return value.text();
    }
  }

  /// The variable that ranges over all running nodes.
  record Every() implements Term {
    @Override
    public boolean isConstant() {
      return false;
    }

    @Override
    public String toString() {
      return "every";
    }
  }

  record Call(ClusterFunction function, List<Term> arguments) implements Term {
    public Call {
      arguments = List.copyOf(arguments);
    }

    @Override
    public boolean isConstant() {
      return function.isLiteral() && Term.super.isConstant();
    }

    @Override
    public String toString() {
      var nodes = arguments.stream().map(Term::toString);
      return arguments.isEmpty()
          ? function.keyword()
          : function.keyword()
              + nodes.collect(joining(function.isOneWay() ? "->" : ", ", "(", ")"));
    }
  }

  record Arithmetic(String sign, Term left, Term right) implements Term {
    @Override
    public String toString() {
      var first = precedence(left) == precedence(this) ? left.toString() : operand(this, left);
      return first + " " + sign + " " + operand(this, right);
    }
  }

  record Comparison(Relation relation, Term left, Term right) implements Term {
    @Override
    public String toString() {
      return operand(this, left) + " " + relation.sign() + " " + operand(this, right);
    }
  }

  record Not(Term term) implements Term {
    @Override
    public String toString() {
      return "not " + operand(this, term);
    }
  }

  record Junction(boolean isAnd, List<Term> parts) implements Term {
    public Junction {
      parts = List.copyOf(parts);
    }

    @Override
    public String toString() {
      return parts.stream()
          .map(part -> operand(this, part))
          .collect(joining(isAnd ? " and " : " or "));
    }
  }

  /// A term evaluated on a named snapshot.
  record At(Term term, String moment) implements Term {
    @Override
    public String toString() {
      return operand(this, term) + " at " + moment;
    }
  }

  /// A condition that holds if at least one node is running and all running nodes satisfy `term`.
  record ForEvery(Term term) implements Term {
    @Override
    public String toString() {
      return term.toString();
    }
  }

  /// The running node for which `measure` is lowest or highest, with ties broken by node name.
  record Extreme(boolean isHighest, Term measure) implements Term {
    @Override
    public String toString() {
      return (isHighest ? "highest(" : "lowest(") + measure + ")";
    }
  }

  /// A question's answer, computed from its options, which are numbered from 1. If `isOrder` is
  /// true, it is their ranking. Otherwise, it is the number of the first option that is true.
  record Options(boolean isOrder, List<Term> options) implements Term {}
}
