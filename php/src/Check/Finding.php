<?php

declare(strict_types=1);

namespace Pogod\Check;

use Pogod\Outbox\Report;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * One result of pogod:check. pogod:move prints them too, so a finding that names an option also names its command.
 *
 * @internal
 */
final class Finding
{
    private const OK = 'ok';
    private const NOTE = 'note';
    private const PROBLEM = 'WRONG';

    /** @param list<string> $lines what was found, and then what to do */
    private function __construct(private readonly string $level, private readonly array $lines)
    {
    }

    public static function ok(string $text): self
    {
        return new self(self::OK, [$text]);
    }

    /** It may be meant so, and does not fail the check. */
    public static function note(string ...$lines): self
    {
        return new self(self::NOTE, $lines);
    }

    public static function problem(string ...$lines): self
    {
        return new self(self::PROBLEM, $lines);
    }

    /**
     * Names of the application, as TOML and YAML take them.
     *
     * @param array<array-key> $names
     */
    public static function quoted(array $names): string
    {
        $flags = JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_INVALID_UTF8_SUBSTITUTE;
        // With these flags, any text can be encoded.
        // @mago-expect analysis:falsable-return-statement,invalid-return-statement
        $quote = static fn (int|string $name): string => json_encode((string) $name, $flags);

        return implode(', ', array_map($quote, $names));
    }

    public function isOk(): bool
    {
        return $this->level === self::OK;
    }

    public function isProblem(): bool
    {
        return $this->level === self::PROBLEM;
    }

    public function print(OutputInterface $output, Topic $topic): void
    {
        $label = sprintf('%-6s%-13s', $this->level, $topic->value);
        $text = implode("\n" . str_repeat(' ', strlen($label)), array_map(Report::plain(...), $this->lines));

        $output->writeln($label . $text, OutputInterface::OUTPUT_RAW);
    }
}
