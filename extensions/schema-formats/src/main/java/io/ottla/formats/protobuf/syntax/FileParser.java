package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.schemas.format.InvalidSchemaException;

/** Reads the statements at the top of a file, and its services. */
public final class FileParser {
    public static final String NO_EDITIONS = "editions are not supported. Use the syntax \"proto3\" or \"proto2\"";

    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final Tokens tokens;
    private final OptionParser options;
    private final Declarations declarations;

    private FileParser(String text, Budget budget) throws InvalidSchemaException {
        tokens = new Tokens(text, budget);
        options = new OptionParser(tokens);
        declarations = new Declarations(tokens, budget);
    }

    public static Draft parse(String text, Budget budget) throws InvalidSchemaException {
        return new FileParser(text, budget).file();
    }

    private Draft file() throws InvalidSchemaException {
        if (tokens.isAt(Lexer.Kind.END)) {
            throw new InvalidSchemaException("it is empty");
        }
        if (tokens.accept("syntax")) {
            syntax();
        }
        MessageParser messages = new MessageParser(tokens, declarations, file.hasSyntax());
        while (!tokens.isAt(Lexer.Kind.END)) {
            if (!tokens.accept(";")) {
                statement(messages);
            }
        }
        return new Draft(file.build(), declarations.lines());
    }

    /** As in protoc's descriptors, proto2 stays unnamed. */
    private void syntax() throws InvalidSchemaException {
        tokens.expect("=");
        String syntax = tokens.string("\"proto3\" or \"proto2\"").toStringUtf8();
        if (syntax.equals("proto3")) {
            file.setSyntax(syntax);
        } else if (!syntax.equals("proto2")) {
            throw tokens.fault(
                    "the syntax must be \"proto3\" or \"proto2\", but is " + Scalars.shown(Literals.quoted(syntax)));
        }
        tokens.expect(";");
    }

    private void statement(MessageParser messages) throws InvalidSchemaException {
        if (tokens.accept("message")) {
            file.addMessageType(messages.message(""));
        } else if (tokens.accept("enum")) {
            file.addEnumType(new EnumParser(tokens, declarations).enumeration(""));
        } else if (tokens.accept("extend")) {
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
            throw tokens.fault(NO_EDITIONS);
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
        boolean isPublic = tokens.accept("public");
        boolean isWeak = !isPublic && tokens.accept("weak");
        String path = tokens.string("a path in quotes").toStringUtf8();
        if (declarations.addImport(path)) {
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
