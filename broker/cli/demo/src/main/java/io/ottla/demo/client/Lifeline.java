package io.ottla.demo.client;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Runs a child of the demo, and shuts its JVM down when its standard input ends.
 *
 * <p>The input is a pipe from the demo. The kernel closes the pipe when the demo ends, even by SIGKILL. So the demo
 * needs no shutdown hooks, which would miss a kill, and a child that starts during the shutdown.
 */
final class Lifeline {
    private Lifeline() {}

    /** The arguments are the child's main class and its own arguments. */
    public static void main(String[] args) throws ReflectiveOperationException {
        Thread.ofPlatform().daemon().name("lifeline").start(Lifeline::exitAtEndOfInput);
        Object arguments = Arrays.copyOfRange(args, 1, args.length);
        Class.forName(args[0]).getMethod("main", String[].class).invoke(null, arguments);
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
            System.exit(0);
        } catch (IOException e) {
            System.exit(1);
        }
    }
}
