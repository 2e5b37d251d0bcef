<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\TestCase;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Symfony\Component\Process\Process;

/**
 * Plays compare/scenarios with messenger:consume on Doctrine's transport, with the worker script, and with that command
 * on pogod. A scenario is a function and what its record must have: a text, and how often.
 */
#[Group('jobs')]
final class CompareTest extends TestCase
{
    /** @var array<string, array<string, string>> by way and scenario */
    private static array $records = [];

    public static function setUpBeforeClass(): void
    {
        $plays = [];
        foreach (['doctrine', ...self::waysOnPogod()] as $way) {
            $dir = Project::installed('compare')->dir;
            $env = ['SCHEME' => $way === 'doctrine' ? 'sqlite' : 'pogod', 'POGOD_SOCKET' => "$dir/node.sock"];
            $code = sprintf('require %s; require "Stage.php";', var_export(__DIR__ . '/bootstrap.php', true))
                . "return (new App\Stage('$way', \$container))->play(require 'scenarios.php');";

            $plays[$way] = new Process(['pogod', 'php', 'evaluate.php'], $dir, $env, $code, 600);
            $plays[$way]->start();
        }

        foreach ($plays as $way => $play) {
            self::assertSame(0, $play->wait(), "$way: {$play->getOutput()}{$play->getErrorOutput()}");
            self::$records[$way] = json_decode($play->getOutput(), true, flags: JSON_THROW_ON_ERROR);
        }
    }

    public static function scenarios(): iterable
    {
        foreach (require __DIR__ . '/compare/scenarios.php' as $name => [, $expected]) {
            yield $name => [$name, $expected];
        }
    }

    #[DataProvider('scenarios')]
    public function testSameAsOnDoctrine(string $name, array $expected): void
    {
        $model = self::$records['doctrine'][$name];
        $this->assertGreaterThan(0, array_sum($expected));
        foreach ($expected as $text => $times) {
            $this->assertSame($times, substr_count($model, $text), "How often \"$text\" is in:\n$model");
        }

        foreach (self::waysOnPogod() as $way) {
            $this->assertSame($model, self::$records[$way][$name], "The way \"$way\" differs.");
        }
    }

    private static function waysOnPogod(): array
    {
        return RemoteWorkers::areUsed() ? ['consume'] : ['script', 'consume'];
    }
}
