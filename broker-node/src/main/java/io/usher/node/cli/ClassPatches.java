package io.usher.node.cli;

import java.nio.ByteBuffer;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Changes classes of libraries for the {@link CommandJar}, so that they do the same and start sooner. */
final class ClassPatches {
    private static final int VERSION_OFFSET = 6;

    /** They ask for {@link #ABSENT} classes before the first call. */
    private static final Set<String> PROBING =
            Set.of("com/google/protobuf/Android.class", "io/grpc/Context$LazyStorage.class");

    private static final Set<String> ABSENT =
            Set.of("libcore.io.Memory", "org.robolectric.Robolectric", "io.grpc.override.ContextStorageOverride");

    private ClassPatches() {}

    /** @param name of the file in its jar */
    static byte[] apply(String name, byte[] content) {
        if (name.startsWith("picocli/") && name.endsWith(".class")) {
            return withFrames(content);
        }
        return PROBING.contains(name) ? withQuickProbes(content) : content;
    }

    /** The classes of picocli are made for Java 5. The JVM archives a class only with the frames of later versions. */
    private static byte[] withFrames(byte[] classFile) {
        ByteBuffer bytes = ByteBuffer.wrap(classFile);
        if (bytes.getShort(VERSION_OFFSET) > Opcodes.V1_5) {
            return classFile;
        }
        bytes.putShort(VERSION_OFFSET, (short) Opcodes.V1_8);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        new ClassReader(classFile).accept(writer, 0);
        return writer.toByteArray();
    }

    /**
     * The first class that is not in the archive has the JVM read the directory of the jar, a tenth of a small command.
     * A class that is missing from a package of the JDK is not looked for there.
     */
    private static byte[] withQuickProbes(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, type, generic, thrown)) {
                    @Override
                    public void visitLdcInsn(Object constant) {
                        super.visitLdcInsn(ABSENT.contains(constant) ? "java.lang.Absent" : constant);
                    }
                };
            }
        };
        new ClassReader(classFile).accept(methods, 0);
        return writer.toByteArray();
    }
}
