package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.registry.format.InvalidSchemaException;

/** Reads the statements at the top of a file, and its services. */
public final class FileParser {

    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final Tokens tokens;
    private final OptionParser options;
    private final Declarations declarations;
    private final Syntax syntax;

    private FileParser(String text, Budget budget) throws InvalidSchemaException {
        tokens = new Tokens(text, budget);
        options = new OptionParser(tokens);
        declarations = new Declarations(tokens, budget);
        if (tokens.isAt(Lexer.Kind.END)) {
            throw new InvalidSchemaException("it is empty");
        }
        syntax = firstStatement();
    }

    public static Draft parse(String text, Budget budget) throws InvalidSchemaException {
        return new FileParser(text, budget).file();
    }

    private Draft file() throws InvalidSchemaException {
        syntax.putInto(file);
        MessageParser messages = new MessageParser(tokens, declarations, syntax);
        while (!tokens.isAt(Lexer.Kind.END)) {
            if (!tokens.accept(";") && !messages.acceptType("", file::addMessageType, file::addEnumType)) {
                statement(messages);
            }
        }
        return new Draft(file.build(), declarations.lines());
    }

    private Syntax firstStatement() throws InvalidSchemaException {
        if (tokens.accept("edition")) {
            return syntax("edition", "\"2023\" or \"2024\"");
        }
        return tokens.accept("syntax") ? syntax("syntax", "\"proto3\" or \"proto2\"") : Syntax.PROTO2;
    }

    private Syntax syntax(String keyword, String choices) throws InvalidSchemaException {
        tokens.expect("=");
        String word = tokens.string(choices).toStringUtf8();
        Syntax named = Syntax.named(keyword, word)
                .orElseThrow(() -> tokens.fault(
                        "the " + keyword + " must be " + choices + ", but is " + Scalars.shown(Literals.quoted(word))));
        tokens.expect(";");
        return named;
    }

    private void statement(MessageParser messages) throws InvalidSchemaException {
        if (tokens.accept("extend")) {
            messages.extend("", file::addExtension, file::addMessageType);
        } else if (tokens.accept("service")) {
            service();
        } else if (tokens.accept("option")) {
            file.getOptionsBuilder().addUninterpretedOption(options.statement());
        } else if (tokens.accept("import")) {
            importPath();
        } else if (tokens.accept("package")) {
            packageName();
        } else if (tokens.isAt("edition")) {
            throw tokens.fault("the edition must be the first statement");
        } else if (tokens.isAt("syntax")) {
            throw tokens.fault("the syntax must be the first statement");
        } else {
            throw tokens.unexpected("message, enum, extend, service, option, import or package");
        }
    }

    private void packageName() throws InvalidSchemaException {
        if (file.hasPackage()) {
            throw tokens.fault("the file has a package already");
        }
        file.setPackage(tokens.dotted(tokens.word("the name of a package")));
        tokens.expect(";");
    }

    private void importPath() throws InvalidSchemaException {
        boolean hasOptionImports = syntax.has(Edition.EDITION_2024);
        boolean isPublic = tokens.accept("public");
        boolean isWeak = !isPublic && !hasOptionImports && tokens.accept("weak");
        boolean isForOptions = !isPublic && hasOptionImports && tokens.accept("option");
        String path = tokens.string("a path in quotes").toStringUtf8();
        boolean isNew = declarations.addImport(path);
        if (isNew && isForOptions) {
            file.addOptionDependency(path);
        } else if (isNew) {
            if (isPublic) {
                file.addPublicDependency(file.getDependencyCount());
            } else if (isWeak) {
                file.addWeakDependency(file.getDependencyCount());
            }
            file.addDependency(path);
        }
        tokens.expect(";");
    }

    private void service() throws InvalidSchemaException {
        ServiceDescriptorProto.Builder service =
                ServiceDescriptorProto.newBuilder().setName(declarations.name("", "a service"));
        tokens.block(() -> {
            if (tokens.accept("option")) {
                service.getOptionsBuilder().addUninterpretedOption(options.statement());
            } else {
                tokens.expect("rpc");
                service.addMethod(method(service.getName()));
            }
        });
        file.addService(service);
    }

    private MethodDescriptorProto method(String service) throws InvalidSchemaException {
        MethodDescriptorProto.Builder method =
                MethodDescriptorProto.newBuilder().setName(declarations.name(service, "a method"));
        method.setInputType(messageType(() -> method.setClientStreaming(true)));
        tokens.expect("returns");
        method.setOutputType(messageType(() -> method.setServerStreaming(true)));
        if (!tokens.accept(";")) {
            tokens.block(() -> {
                tokens.expect("option");
                method.getOptionsBuilder().addUninterpretedOption(options.statement());
            });
        }
        return method.build();
    }

    private String messageType(Runnable ifStream) throws InvalidSchemaException {
        tokens.expect("(");
        if (tokens.accept("stream")) {
            ifStream.run();
        }
        String type = tokens.reference("a type");
        tokens.expect(")");
        return type;
    }
}
