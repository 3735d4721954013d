package io.peerlink.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Limits each command's help to its own text and options. By default, picocli repeats those of {@code peerlink} in every subcommand. */
final class HelpTexts {
    private static final String SEE_ALSO = "%n* Required. For global options and exit codes: peerlink help";

    private HelpTexts() {}

    /** The commands that {@code peerlink help} lists under one heading. */
    record CommandGroup(String heading, List<Class<?>> commands) {}

    /** Call this after all subcommands are added. */
    static void configure(CommandLine root, List<CommandGroup> groups) {
        root.setHelpFactory(OwnOptions::new);
        UsageMessageSpec usage = root.getCommandSpec().usageMessage();
        root.getSubcommands().values().forEach(command -> configure(command, usage));
        reflow(usage);
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(usage.sectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commandList(help, groups));
        usage.sectionMap(sections);
    }

    private static String commandList(Help help, List<CommandGroup> groups) {
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : groups) {
            Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.values()
                    .removeIf(command -> !group.commands()
                            .contains(command.commandSpec().userObject().getClass()));
            if (!commands.isEmpty()) {
                text.append(help.createHeading("%n%s:%n", group.heading())).append(help.commandList(commands));
            }
        }
        return text.toString();
    }

    private static void configure(CommandLine command, UsageMessageSpec inherited) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        if (Arrays.equals(usage.description(), inherited.description())) {
            usage.description(new String[0]);
        }
        if (Arrays.equals(usage.footer(), inherited.footer())) {
            usage.footer(SEE_ALSO);
        }
        usage.requiredOptionMarker('*');
        command.getSubcommands().values().forEach(subcommand -> configure(subcommand, inherited));
        reflow(usage);
    }

    private static void reflow(UsageMessageSpec usage) {
        usage.abbreviateSynopsis(true);
        usage.description(paragraphs(usage.description()));
        usage.footer(paragraphs(usage.footer()));
    }

    /** Joins the lines of each paragraph, because picocli wraps them itself. Indented lines are examples and stay separate. */
    static String[] paragraphs(String... lines) {
        List<String> paragraphs = new ArrayList<>();
        boolean continuesParagraph = false;
        for (String line : lines) {
            boolean example = line.startsWith(" ");
            if (continuesParagraph && !example) {
                int last = paragraphs.size() - 1;
                paragraphs.set(last, paragraphs.get(last) + " " + line);
            } else {
                paragraphs.add(line);
            }
            continuesParagraph = !example && !line.endsWith("%n");
        }
        return paragraphs.toArray(String[]::new);
    }

    private static final class OwnOptions extends Help {
        OwnOptions(CommandSpec command, ColorScheme colours) {
            super(command, colours);
        }

        @Override
        public String optionList() {
            return optionListExcludingGroups(commandSpec().options().stream()
                    .filter(option -> !option.inherited())
                    .toList());
        }
    }
}
