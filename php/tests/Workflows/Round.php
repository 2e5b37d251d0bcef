<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

use PHPUnit\Framework\Assert;
use Pogod\Client;
use Pogod\Tests\Directory;
use Pogod\Tests\Seed;
use Pogod\Tests\Server;
use Random\Randomizer;

/**
 * The random test at the user's level. In each round, some workflows run while an operator acts, and then come to
 * their ends. POGOD_WORKFLOWS says how many run in all.
 *
 * The project needs TOML in its pogod.toml, and workers for Plans::QUEUES.
 */
final class Round
{
    public const TOML = "\n[queue.small]\nmax_failed = 2\nretain_failed = \"2s\"\n\n[queue.marks]\n";

    private const WORKFLOWS = 25;
    private const ACTIONS = 24;

    private readonly Plans $plans;
    private readonly Lookout $lookout;
    private readonly Operator $operator;

    private function __construct(
        private readonly int $number,
        private readonly Directory $project,
        private readonly Server $server,
        private readonly Framework $framework,
        private readonly Randomizer $random,
    ) {
        $this->plans = new Plans($random);
        $this->lookout = new Lookout($project, $framework, $this->plans);
        $this->operator = new Operator($project, $server, $framework, $this->lookout, $random, $this->hasKills());
    }

    /** @param Server $server it runs, and is connected */
    public static function playAll(Directory $project, Server $server, Framework $framework): void
    {
        $project->write('Player.php', file_get_contents(__DIR__ . '/Player.php'));
        $random = Seed::randomizer();
        $violations = [];
        $signs = [];
        for ($number = 1; $number <= ceil((getenv('POGOD_WORKFLOWS') ?: 50) / self::WORKFLOWS); $number++) {
            $judge = (new self($number, $project, $server, $framework, $random))->play();
            array_push($violations, ...$judge->violations());
            $signs += $judge->signs();
        }

        Assert::assertSame([], $violations, 'POGOD_SEED=' . Seed::ofRun());
        Assert::assertSame([], array_diff(Judge::SIGNS, array_keys($signs)), 'These have never happened.');
    }

    /** Kills excuse some things, so most rounds have none. */
    private function hasKills(): bool
    {
        return $this->number % 3 === 2;
    }

    private function play(): Judge
    {
        $this->project->run('rm -rf played');
        $this->operator->writeDeployment();
        $root = fn (int $n): array => $this->plans->root("r{$this->number}w$n");
        $this->framework->dispatch(array_map($root, range(1, self::WORKFLOWS)));

        for ($left = self::ACTIONS; $left > 0; $left--) {
            usleep($this->random->getInt(0, 120_000));
            $this->operator->act();
        }

        $this->operator->resume();
        foreach ([true, true, false] as $retries) {
            $this->drain();
            if ($retries) {
                $this->operator->retryAll();
            }
        }
        $this->probeLocks();
        $this->lookout->lookAtEnds();
        $isLaravel = $this->framework->isLaravel();
        $judge = new Judge($this->plans->all, $this->lookout->notes(), $this->hasKills(), $isLaravel);
        $this->cleanUp();

        return $judge;
    }

    private function drain(): void
    {
        $this->project->await("the jobs of round $this->number have ended", function (): bool {
            $this->operator->signalAll();

            return $this->lookout->count('pending', 'delayed', 'reserved') === 0;
        });
    }

    private function probeLocks(): void
    {
        $probes = [];
        foreach ($this->plans->all as ['unique' => $unique, 'overlap' => $overlap]) {
            $probes += $unique === null ? [] : ["unique:$unique" => Plans::probe("unique:$unique", unique: $unique)];
            if ($overlap !== null) {
                $probes["overlap:$overlap"] ??= Plans::probe("overlap:$overlap", null, $overlap);
            }
        }
        $this->framework->dispatch(array_values($probes));
        $this->drain();
    }

    private function cleanUp(): void
    {
        $this->framework->flush(onlyOld: false);
        $client = new Client();
        $client->clear('marks');
        array_map($client->purgeFailed(...), Plans::QUEUES); // in Symfony, that has removed only their copies
    }
}
