<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use InvalidArgumentException;
use PHPUnit\Framework\TestCase;
use Pogod\Laravel\Queue\CachingFormatter;
use Pogod\Tests\Seed;
use Symfony\Component\Console\Formatter\OutputFormatter;
use Symfony\Component\Console\Formatter\OutputFormatterInterface;
use Symfony\Component\Console\Formatter\OutputFormatterStyle;
use Symfony\Component\Console\Output\BufferedOutput;
use Symfony\Component\Console\Output\ConsoleOutput;

final class CachingFormatterTest extends TestCase
{
    private const PIECES = ['.', '7', '<fg=gray>', '<info>', '<own>', '</>', '</>', '</info>', '\<', '<own>.</>'];

    public function testItFormatsAsSymfonyDoes(): void
    {
        $random = Seed::randomizer();
        $pick = fn (array $list) => $list[$random->getInt(0, count($list) - 1)];
        $pair = [new OutputFormatter(true), new CachingFormatter(new OutputFormatter(true))];

        for ($i = 0; $i < 20_000; $i++) {
            $text = $pick(self::PIECES) . $pick(self::PIECES);
            [$colour, $isDecorated] = [$pick(['red', 'blue', 'cyan']), $pick([true, true, false])];
            $step = match ($random->getInt(0, 200)) {
                0 => fn ($formatter) => $formatter->setStyle('own', new OutputFormatterStyle($colour)),
                1 => fn ($formatter) => $formatter->getStyle('info')->setForeground($colour),
                2 => fn ($formatter) => $formatter->setDecorated($isDecorated),
                3 => fn ($formatter) => (clone $formatter)->format("<info>$text"),
                4 => fn ($formatter) => $formatter->formatAndWrap($text, 1),
                default => fn ($formatter) => $formatter->format($text),
            };

            $this->assertSame(self::outcome($step, $pair[0]), self::outcome($step, $pair[1]), "step $i: $text");
        }
    }

    public function testItFormatsATextOnceAndKeepsFew(): void
    {
        $style = new class ('red') extends OutputFormatterStyle {
            public int $uses = 0;

            public function apply(string $text): string
            {
                $this->uses++;

                return parent::apply($text);
            }
        };
        $formatter = new CachingFormatter(new OutputFormatter(true, ['own' => $style]));

        $this->assertSame($formatter->format('<own>.</>'), $formatter->format('<own>.</>'));
        $this->assertSame(1, $style->uses);

        $before = memory_get_usage();
        for ($i = 0; $i < 10_000; $i++) {
            $formatter->format(str_pad("<own>$i</>", 1000));
        }
        $this->assertLessThan(1 << 20, memory_get_usage() - $before);
    }

    public function testErrorsKeepTheirColoursAndAnApplicationItsFormatter(): void
    {
        $console = new ConsoleOutput(decorated: true);
        $console->getErrorOutput()->setDecorated(false);
        CachingFormatter::addTo($console);

        $this->assertInstanceOf(CachingFormatter::class, $console->getFormatter());
        $this->assertSame([true, false], [$console->isDecorated(), $console->getErrorOutput()->isDecorated()]);

        $own = new class extends OutputFormatter {
        };
        $output = new BufferedOutput(formatter: $own);
        CachingFormatter::addTo($output);
        $this->assertSame($own, $output->getFormatter());
    }

    private static function outcome(callable $step, OutputFormatterInterface $formatter): ?string
    {
        try {
            return $step($formatter);
        } catch (InvalidArgumentException $e) {
            return $e->getMessage(); // tags that are nested wrongly
        }
    }
}
