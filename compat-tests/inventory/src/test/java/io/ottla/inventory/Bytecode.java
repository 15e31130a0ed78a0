package io.ottla.inventory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The classes of some jars. Names are those of class files, such as {@code kafka/server/KafkaApis}. */
final class Bytecode {
    private final Map<String, ClassNode> classes = new TreeMap<>();

    Bytecode(Collection<byte[]> classFiles) {
        for (byte[] classFile : classFiles) {
            ClassNode type = new ClassNode();
            new ClassReader(classFile).accept(type, ClassReader.SKIP_FRAMES);
            classes.put(type.name, type);
        }
    }

    /** Reads the wanted classes of the jars in the folder whose names match the glob. */
    static Bytecode read(Path folder, String jarGlob, Predicate<String> isWantedClass) throws IOException {
        List<byte[]> classFiles = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, jarGlob)) {
            for (Path jar : jars) {
                classFiles.addAll(classFilesOf(jar, isWantedClass));
            }
        }
        return new Bytecode(classFiles);
    }

    private static List<byte[]> classFilesOf(Path jar, Predicate<String> isWantedClass) throws IOException {
        List<byte[]> classFiles = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class") && isWantedClass.test(entry.getName())) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        classFiles.add(in.readAllBytes());
                    }
                }
            }
        }
        return classFiles;
    }

    Collection<ClassNode> classes() {
        return classes.values();
    }

    /** Returns the class with all its superclasses and interfaces, as far as these jars have them. */
    List<ClassNode> withSupertypes(String className) {
        ClassNode type = className == null ? null : classes.get(className);
        if (type == null) {
            return List.of();
        }
        List<ClassNode> types = new ArrayList<>(List.of(type));
        types.addAll(withSupertypes(type.superName));
        type.interfaces.forEach(name -> types.addAll(withSupertypes(name)));
        return Collections.unmodifiableList(types);
    }

    List<Instruction> instructions() {
        List<Instruction> instructions = new ArrayList<>();
        for (ClassNode type : classes.values()) {
            for (MethodNode method : type.methods) {
                for (AbstractInsnNode node : method.instructions) {
                    instructions.add(new Instruction(type, method, node));
                }
            }
        }
        return instructions;
    }
}
