package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.regex.Pattern;

/// Rewrites one class's calls for random numbers, the time and exit into calls of [StandIns].
final class Redirection implements CodeTransform {
  /// Occurs in every class file that needs rewriting.
  private static final Pattern HINT =
      Pattern.compile("andom|java/lang/System|java/time/|java/util/Date");

  private static final ClassDesc STAND_INS = ClassDesc.of(StandIns.class.getName());
  private static final ClassDesc RANDOM = ClassDesc.of("java.util.Random");
  private static final ClassDesc CLOCK = ClassDesc.of("java.time.Clock");
  private static final MethodTypeDesc GENERATOR = MethodTypeDesc.of(RANDOM);

  private final String superclass;

  Redirection(ClassModel model) {
    superclass = model.superclass().map(ClassEntry::asInternalName).orElse("");
  }

  static boolean mayApplyTo(byte[] classFile) {
    return HINT.matcher(new String(classFile, ISO_8859_1)).find();
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (!(element instanceof InvokeInstruction call)) {
      code.with(element);
      return;
    }
    var owner = call.owner().asInternalName();
    var type = call.type().stringValue();
    var method = call.name().stringValue() + type.substring(0, type.indexOf(')') + 1);
    switch (owner + "." + method) {
      case "java/util/UUID.randomUUID()" -> redirect(code, call, "randomUuid");
      case "java/lang/Math.random()",
          "java/lang/System.currentTimeMillis()",
          "java/lang/System.nanoTime()",
          "java/lang/System.exit(I)" ->
          redirect(code, call, call.name().stringValue());
      case "java/time/Clock.systemUTC()", "java/time/Clock.systemDefaultZone()" ->
          redirect(code, call, "clock");
      case "java/security/SecureRandom.getInstanceStrong()" ->
          redirect(code, call, "secureGenerator");
      case "java/util/random/RandomGenerator.getDefault()" ->
          code.invokestatic(STAND_INS, "generator", GENERATOR);
      case "java/util/Random.<init>()" -> {
        if (owner.equals(superclass)) {
          passArgument(code, call, "draw", ConstantDescs.CD_long);
        } else {
          replaceNew(code, call, "generator");
        }
      }
      case "java/security/SecureRandom.<init>()" -> replaceNew(code, call, "secureGenerator");
      case "java/util/Date.<init>()" ->
          passArgument(code, call, "currentTimeMillis", ConstantDescs.CD_long);
      default -> {
        if (owner.startsWith("java/time/") && method.equals("now()")) {
          passArgument(code, call, "clock", CLOCK);
        } else if (owner.equals("java/util/concurrent/ThreadLocalRandom")
            && call.opcode() == Opcode.INVOKEVIRTUAL) {
          replaceReceiver(code, call);
        } else {
          code.with(call);
        }
      }
    }
  }

  private static void redirect(CodeBuilder code, InvokeInstruction call, String standIn) {
    code.invokestatic(STAND_INS, standIn, call.typeSymbol());
  }

  /// Calls the overload that takes the time or a seed as an argument.
  private static void passArgument(
      CodeBuilder code, InvokeInstruction call, String standIn, ClassDesc type) {
    code.invokestatic(STAND_INS, standIn, MethodTypeDesc.of(type));
    var overload = call.typeSymbol().insertParameterTypes(0, type);
    code.invoke(call.opcode(), call.owner().asSymbol(), call.name().stringValue(), overload, false);
  }

  /// Discards a new generator for a stand-in. A call of `super()` leaves none to discard.
  private void replaceNew(CodeBuilder code, InvokeInstruction call, String standIn) {
    code.with(call);
    if (!call.owner().asInternalName().equals(superclass)) {
      code.pop().invokestatic(STAND_INS, standIn, MethodTypeDesc.of(call.owner().asSymbol()));
    }
  }

  /// `ThreadLocalRandom` is final, so each call on it goes to a stand-in instead.
  private static void replaceReceiver(CodeBuilder code, InvokeInstruction call) {
    var kinds = call.typeSymbol().parameterList().stream().map(TypeKind::from).toList();
    var slots = kinds.stream().mapToInt(code::allocateLocal).toArray();
    for (int i = slots.length - 1; i >= 0; i--) {
      code.storeLocal(kinds.get(i), slots[i]);
    }
    code.pop().invokestatic(STAND_INS, "generator", GENERATOR);
    for (int i = 0; i < slots.length; i++) {
      code.loadLocal(kinds.get(i), slots[i]);
    }
    code.invokevirtual(RANDOM, call.name().stringValue(), call.typeSymbol());
  }
}
