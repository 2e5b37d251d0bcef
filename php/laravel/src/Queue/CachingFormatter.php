<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Symfony\Component\Console\Formatter\OutputFormatter;
use Symfony\Component\Console\Formatter\OutputFormatterStyleInterface;
use Symfony\Component\Console\Formatter\WrappableOutputFormatterInterface;
use Symfony\Component\Console\Output\ConsoleOutputInterface;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * Remembers formatted texts. queue:work formats each dot of its lines as a tag, which takes longer than a short job.
 *
 * @internal
 */
final class CachingFormatter implements WrappableOutputFormatterInterface
{
    /** Beyond that, it forgets all texts. */
    private const MOST_BYTES = 256 << 10;

    /** @var array<string, string> */
    private array $formatted = [];

    private int $bytes = 0;

    public function __construct(private OutputFormatter $formatter)
    {
    }

    public function __clone(): void
    {
        $this->formatter = clone $this->formatter;
    }

    /** An application's own class of formatter stays as it is, because its result may depend on anything. */
    public static function addTo(OutputInterface $output): void
    {
        $formatter = $output->getFormatter();
        if (!$formatter instanceof OutputFormatter || $formatter::class !== OutputFormatter::class) {
            return;
        }

        $errors = $output instanceof ConsoleOutputInterface ? $output->getErrorOutput() : null;
        $ofErrors = $errors?->getFormatter();
        $cached = new self($formatter);
        $output->setFormatter($cached);
        if ($ofErrors !== null && $ofErrors !== $formatter) { // only one of the two streams may be a terminal
            $errors?->setFormatter($ofErrors);
        }
    }

    public function format(?string $message): ?string
    {
        if ($message === null || $this->hasOpenTag()) {
            return $this->formatter->format($message);
        }
        if (isset($this->formatted[$message])) {
            return $this->formatted[$message];
        }

        $text = (string) $this->formatter->format($message);
        $this->formatted[$message] = $text;
        $this->bytes += strlen($message) + strlen($text);
        if ($this->hasOpenTag() || $this->bytes > self::MOST_BYTES) {
            $this->forget();
        }

        return $text;
    }

    public function formatAndWrap(?string $message, int $width): string
    {
        return $this->formatter->formatAndWrap($message, $width);
    }

    public function isDecorated(): bool
    {
        return $this->formatter->isDecorated();
    }

    public function setDecorated(bool $decorated): void
    {
        $this->forget();
        $this->formatter->setDecorated($decorated);
    }

    public function hasStyle(string $name): bool
    {
        return $this->formatter->hasStyle($name);
    }

    public function getStyle(string $name): OutputFormatterStyleInterface
    {
        $this->forget(); // the caller may change it

        return $this->formatter->getStyle($name);
    }

    public function setStyle(string $name, OutputFormatterStyleInterface $style): void
    {
        $this->forget();
        $this->formatter->setStyle($name, $style);
    }

    /** Such a tag also applies to the next text. */
    private function hasOpenTag(): bool
    {
        $styles = $this->formatter->getStyleStack();

        return $styles->getCurrent() !== $styles->getEmptyStyle();
    }

    private function forget(): void
    {
        $this->formatted = [];
        $this->bytes = 0;
    }
}
