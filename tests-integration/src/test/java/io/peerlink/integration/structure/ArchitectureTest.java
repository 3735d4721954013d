package io.peerlink.integration.structure;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.theClass;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.syntax.GivenSlices;
import io.peerlink.client.CursorStore;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.RouterTrust;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.statemachine.apply.CommandApplier;
import io.peerlink.statemachine.engine.StateMachine;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Enforces the dependency rules between modules and packages. */
final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.peerlink");

    private static final String APPLY = "io.peerlink.statemachine.apply..";
    private static final String CLIENT = "io.peerlink.client";

    /** These classes read the RPCs from the generated method descriptors. */
    private static final String OPERATIONS = ".*\\.edge\\.api\\.Operation(s|Table)";

    /** One package for each client protocol. Everything else below {@code server.edge} is the core. */
    private static final String[] ADAPTERS = {"io.peerlink.server.edge.grpc..", "io.peerlink.server.edge.web.."};

    @Test
    void importsAllModules() {
        assertThat(CLASSES.stream().map(type -> type.getPackageName()))
                .contains(
                        "io.peerlink.statemachine.apply",
                        "io.peerlink.client.session",
                        "io.peerlink.server.raft.node",
                        "io.peerlink.cli.shell");
    }

    @Test
    void nothingRunsOnTheCommonPool() {
        check(noClasses()
                .should()
                .accessTargetWhere(describe("it uses the common pool", access -> usesCommonPool(access.getTarget())))
                .because("that pool has one worker on two cores; use Background"));
    }

    private static boolean usesCommonPool(AccessTarget target) {
        String name = target.getName();
        if (target.getOwner().isAssignableTo(CompletionStage.class)) {
            return (name.endsWith("Async") || name.equals("delayedExecutor"))
                    && !target.getFullName().contains(Executor.class.getName());
        }
        return target.getOwner().getPackageName().startsWith("java.util")
                && Set.of("commonPool", "parallel", "parallelStream").contains(name);
    }

    @Test
    void stateMachineDependsOnNoOtherModuleOrFramework() {
        check(noClasses()
                .that()
                .resideInAnyPackage("io.peerlink.statemachine..", "io.peerlink.log..", "io.peerlink.state..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.apache.ratis..",
                        "io.grpc..",
                        "io.peerlink.server..",
                        "io.peerlink.client..",
                        "io.peerlink.protocol..",
                        "io.peerlink.cli..",
                        "org.slf4j.."));
    }

    @Test
    void stateMachineHasNoClockRandomnessThreadOrEnvironment() {
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.statemachine..")
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "getenv")
                .orShould()
                .callMethod(System.class, "getProperty", String.class)
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(
                        java.time.Clock.class,
                        java.time.Instant.class,
                        java.util.Random.class,
                        java.security.SecureRandom.class,
                        java.util.concurrent.ThreadLocalRandom.class,
                        java.util.UUID.class,
                        CompletableFuture.class)
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Locale"));
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.statemachine..")
                .should()
                .callConstructor(Thread.class, Runnable.class));
    }

    /** The SDK's copy gets Netty's security fixes only with a release of gRPC. */
    @Test
    void theRouterDoesNotUseTheSdksCopyOfNetty() {
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.server..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.grpc.netty.shaded.."));
    }

    @Test
    void appliersAndTablesUseNoUnorderedCollections() {
        check(noClasses()
                .that()
                .resideInAnyPackage(APPLY, "io.peerlink.statemachine.state..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(java.util.HashSet.class, java.util.concurrent.ConcurrentHashMap.class)
                .orShould()
                .callConstructor(java.util.HashMap.class));
    }

    @Test
    void onlyTheRaftPackageUsesRatis() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("io.peerlink.server.raft..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.ratis.."));
    }

    @Test
    void onlyTheMetricsPackageUsesMicrometer() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("io.peerlink.server.metrics..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.micrometer..", "io.prometheus.."));
    }

    @Test
    void onlyStoreAndSnapshotUseRocksDb() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages("io.peerlink.statemachine.store..", "io.peerlink.statemachine.snapshot..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.rocksdb.."));
    }

    @Test
    void onlyTransportPackagesUseGrpc() {
        // server.tls uses gRPC's reloading key managers; server.cluster calls other routers.
        check(noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.peerlink.server.edge.grpc..",
                        "io.peerlink.server.cluster..",
                        "io.peerlink.server.tls..",
                        "io.peerlink.client.session..",
                        "io.peerlink.client.admin..",
                        "io.peerlink.protocol..")
                .and()
                .haveNameNotMatching(OPERATIONS)
                .and()
                .haveNameNotMatching(".*\\.cli\\.bench\\.user\\.GrpcTransport(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.grpc.."));
    }

    @Test
    void theSessionCoreImportsNoTransport() {
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.server.edge..")
                .and()
                .resideOutsideOfPackages(ADAPTERS)
                .and()
                .haveNameNotMatching(OPERATIONS)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ADAPTERS)
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.grpc..", "io.vertx..", "..io.netty..", "com.google.rpc..", "com.sun.net.httpserver..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("io\\.peerlink\\.protocol\\..*Grpc(\\$.*)?"));
    }

    @Test
    void onlyTheServerAssemblesAdapters() {
        for (String adapter : ADAPTERS) {
            check(noClasses()
                    .that()
                    .resideOutsideOfPackages(adapter, "io.peerlink.server")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(adapter));
        }
    }

    @Test
    void onlyEncryptionAndSignatureChecksUseTink() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("io.peerlink.client.encryption..")
                .and()
                .haveNameNotMatching(".*\\.edge\\.(auth\\.Signatures|notification\\.WebPush)")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.google.crypto.tink.."));
    }

    /** A router without a JWT issuer or a push never loads these classes, and so never loads Nimbus. */
    @Test
    void onlyTheJwtVerifierAndWebPushUseNimbus() {
        check(noClasses()
                .that()
                .haveNameNotMatching(
                        ".*\\.edge\\.auth\\.(JwtVerifier|JwtClaims|JwtKey|JwksCache|ParsedJwt|OpenIdProvider|ProviderClient)")
                .and()
                .haveNameNotMatching(".*\\.edge\\.notification\\.WebPush")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.nimbusds.."));
    }

    /** An embedded router gets its own {@code Halt}, so no other path may exit the JVM. */
    @Test
    void onlyTheProcessEntryPointsExitTheJvm() {
        check(noClasses()
                .that()
                .resideInAnyPackage("io.peerlink.server..", "io.peerlink.statemachine..", "io.peerlink.testkit..")
                .and()
                .haveNameNotMatching(".*\\.(RouterMain|FatalFault)")
                .should()
                .callMethod(System.class, "exit", int.class)
                .orShould()
                .callMethod(Runtime.class, "halt", int.class)
                .orShould()
                .callMethod(Runtime.class, "exit", int.class)
                .orShould()
                .callMethod(FatalFault.class, "halt", String.class, Throwable.class));
    }

    /** The SDK and the test kit's router log through the application's SLF4J, which may be version 1.7. */
    @Test
    void loggingNeedsNothingThatSlf4j2Added() {
        Set<String> loggerMethods = Set.of("trace", "debug", "info", "warn", "error");
        check(noClasses()
                .that()
                .haveNameNotMatching(".*\\.(RouterMain|PeerLinkCli)")
                .should()
                .dependOnClassesThat(resideInAPackage("org.slf4j..")
                        .and(not(belongToAnyOf(Logger.class, LoggerFactory.class, Marker.class, MarkerFactory.class))))
                .orShould()
                .accessTargetWhere(describe(
                        "the method is not in the Logger of SLF4J 1.7",
                        access -> access.getTargetOwner().isEquivalentTo(Logger.class)
                                && !loggerMethods.contains(access.getName())
                                && !access.getName().matches("is\\w+Enabled"))));
    }

    @Test
    void serverUsesTheProtocolButNotTheSdk() {
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.server..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.peerlink.client..", "io.peerlink.cli.."));
    }

    @Test
    void clientAndCommandLineDoNotDependOnTheServer() {
        check(noClasses()
                .that()
                .resideInAnyPackage("io.peerlink.client..", "io.peerlink.cli..", "io.peerlink.protocol..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.peerlink.server..",
                        "io.peerlink.statemachine..",
                        "io.peerlink.log..",
                        "io.peerlink.state..",
                        "org.apache.ratis..",
                        "org.rocksdb.."));
    }

    /** These calls can truncate a file before its new content is safe. The exempt classes write only temporary files. */
    @Test
    void clientAndCommandLineReplaceFilesThroughFileReplacement() {
        String truncating =
                "java\\.nio\\.file\\.Files\\.(write|writeString|newOutputStream|newBufferedWriter|copy)\\(.*"
                        + "|java\\.io\\.(FileOutputStream|FileWriter|PrintStream|PrintWriter)\\.<init>\\(java\\.(io\\.File|lang\\.String)\\b(?!.*boolean).*";
        check(noClasses()
                .that()
                .resideInAnyPackage("io.peerlink.client..", "io.peerlink.cli..")
                .and()
                .haveNameNotMatching(".*\\.(FileReplacement|LocalCluster|BenchCluster|JwtIssuer)")
                .should()
                .callCodeUnitWhere(describe(
                        "it truncates a file",
                        call -> call.getTarget().getFullName().matches(truncating))));
    }

    @Test
    void onlyMappersConvertProtocolRequestsToCommands() {
        // The session and the handlers only count and submit the commands that the mappers build.
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.server.edge..")
                .and()
                .haveNameNotMatching(
                        ".*\\.edge\\.\\w+\\.(\\w+Mapper|Signals|SessionSignals|RemoteActivity|QueueHandler|"
                                + "QueueAdministration|ScheduleHandler|WithdrawHandler|ErasureHandler|"
                                + "CommandFuture|TokenHandler|SignIn(Handler|LinkHandler|Grants)|SubmitHandler|InboxHandler|AccessChanges|OperatorChanges|ContactChanges|CommandWriter|AttachedSession)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.peerlink.log.."));
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        "io.peerlink.server.submit..",
                        "io.peerlink.server.raft..",
                        "io.peerlink.server.dispatch..",
                        "io.peerlink.server.housekeeping..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.peerlink.protocol.."));
    }

    @Test
    void requestPathDoesNotDependOnMonitoring() {
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        "io.peerlink.server.raft..",
                        "io.peerlink.server.submit..",
                        "io.peerlink.server.dispatch..",
                        "io.peerlink.server.housekeeping..",
                        "io.peerlink.server.edge..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.peerlink.server.metrics..", "io.peerlink.server.monitoring..", "com.sun.net.httpserver.."));
    }

    @Test
    void lowerServerLayersDoNotDependOnHigherOnes() {
        check(noClasses()
                .that()
                .resideInAPackage("io.peerlink.server.raft..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.peerlink.server.edge..",
                        "io.peerlink.server.submit..",
                        "io.peerlink.server.dispatch..",
                        "io.peerlink.server.housekeeping.."));
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        "io.peerlink.server.submit..",
                        "io.peerlink.server.dispatch..",
                        "io.peerlink.server.housekeeping..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.peerlink.server.edge.."));
    }

    @Test
    void serverPackagesHaveNoCycles() {
        check(slices().matching("io.peerlink.server.(*)..").should().beFreeOfCycles());
        check(slices().matching("io.peerlink.server.(**)").should().beFreeOfCycles());
    }

    @Test
    void stateMachinePackagesHaveNoCycles() {
        check(rootAndSubpackages("io.peerlink.statemachine").should().beFreeOfCycles());
        check(slices().matching("io.peerlink.statemachine.(**)").should().beFreeOfCycles());
    }

    @Test
    void commandLinePackagesHaveNoCycles() {
        check(rootAndSubpackages("io.peerlink.cli").should().beFreeOfCycles());
        for (String group : new String[] {"cli.command", "cli.bench", "cli.transfer"}) {
            check(slices().matching("io.peerlink." + group + ".(*)..").should().beFreeOfCycles());
        }
    }

    /**
     * The released API has {@code ClientBuilder}, which must construct the implementation, in the same package as the values, listeners
     * and exceptions that the implementation uses. Dependencies on those types are therefore exempt. Dependencies on the builder, the
     * client or their implementation classes are not.
     */
    @Test
    void clientPackagesHaveNoCyclesExceptThroughApiValues() {
        check(rootAndSubpackages(CLIENT)
                .should()
                .beFreeOfCycles()
                .ignoreDependency(alwaysTrue(), describe("an API value", ArchitectureTest::isClientApiValue)));
    }

    /** Appliers are public so that they can call each other across packages. State must still change only through the log. */
    @Test
    void appliersAreReachableOnlyThroughTheStateMachine() {
        check(classes()
                .that()
                .resideInAPackage(APPLY)
                .and()
                .doNotBelongToAnyOf(CommandApplier.class)
                .should()
                .onlyHaveDependentClassesThat()
                .resideInAPackage(APPLY));
        check(theClass(CommandApplier.class)
                .should()
                .onlyHaveDependentClassesThat(resideInAPackage(APPLY).or(belongToAnyOf(StateMachine.class))));
        check(classes()
                .that()
                .resideInAPackage(APPLY)
                .and()
                .haveSimpleNameEndingWith("Applier")
                .should()
                .haveModifier(JavaModifier.FINAL));
    }

    @Test
    void classNamesAvoidGenericPrefixesAndSuffixes() {
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        "io.peerlink.statemachine..",
                        "io.peerlink.client..",
                        "io.peerlink.server..",
                        "io.peerlink.cli..")
                .should()
                .haveNameMatching(".*((?<!Trust)Manager|Helper|Utils?|Impl)")
                .orShould()
                .haveNameMatching(".*\\.Abstract[A-Z].*"));
    }

    /** Returns true for a public type in the SDK's root package that does not lead back into a subpackage. */
    private static boolean isClientApiValue(JavaClass type) {
        // These three are released values whose own code uses a subpackage.
        if (belongToAnyOf(CursorStore.class, OutgoingMessage.class, RouterTrust.class)
                .test(type)) {
            return true;
        }
        return type.getPackageName().equals(CLIENT)
                && type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getDirectDependenciesFromSelf().stream()
                        .noneMatch(use -> use.getTargetClass().getPackageName().startsWith(CLIENT + "."));
    }

    /** Makes one slice of the root package and one of each direct subpackage. The pattern {@code root.(*)..} would omit the root. */
    private static GivenSlices rootAndSubpackages(String root) {
        return slices().assignedFrom(new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String name = type.getPackageName() + ".";
                if (!name.startsWith(root + ".")) {
                    return SliceIdentifier.ignore();
                }
                int end = name.indexOf('.', root.length() + 1);
                return SliceIdentifier.of(end < 0 ? root : name.substring(0, end));
            }

            @Override
            public String getDescription() {
                return root + " and its subpackages";
            }
        });
    }

    private static void check(ArchRule rule) {
        rule.check(CLASSES);
    }
}
