<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Server;

#[Group('jobs')]
final class TriesTest extends TestCase
{
    public function testEachTryKeepsItsErrorAlsoUnderAnotherLeader(): void
    {
        $this->project = Project::installed();
        $this->project->write('config/packages/tries.yaml', 'framework: { messenger: { transports: { async: '
            . '{ retry_strategy: { max_retries: 3 } } } } }');
        $this->project->run('rm -r var/cache && pogod php bin/console cache:warmup');
        $nodes = $this->serveCluster();
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["throw", "ramble", "fault", "ok"]));');
        $this->assertThreeErrors();

        $leader = fn (): ?string => array_column($this->server->members(), 'address', 'leader')[1] ?? null;
        $former = $leader();
        usort($nodes, fn (Server $a, Server $b) => ("$b->host:8083" === $former) <=> ("$a->host:8083" === $former));
        $nodes[0]->kill();
        $this->server = $nodes[1]->connect();
        $this->project->await('another leads', fn () => !in_array($leader(), [null, $former], true));
        $this->assertThreeErrors();
    }

    public function testTimeOutNamesItsLine(): void
    {
        $this->serve();
        $this->sendTo('hasty', 'Task("a", ["hang", "ok"])');

        $late = $this->awaitJobs(1, 'completed', 'hasty')[0]['history'][0];
        $this->assertStringStartsWith('timed out', $late['reason']);
        $this->assertStringContainsString('/src/Ledger.php:', $late['own_line']);
    }

    private function assertThreeErrors(): void
    {
        $history = $this->awaitJobs(1, 'completed')[0]['history'];
        $this->assertSame(['released', 'released', 'released', 'acked'], array_column($history, 'outcome'));

        $errors = ['throw' => 'RuntimeException: a went', 'ramble' => 'LengthException: ööö', 'fault' => 'Error: a'];
        foreach (array_keys($errors) as $i => $step) {
            [$file, $line] = explode(':', $history[$i]['own_line']);
            $this->assertStringStartsWith($errors[$step], $history[$i]['reason']);
            $this->assertStringContainsString("'$step' =>", file($file)[$line - 1]);
            $this->assertSame(RemoteWorkers::areUsed(), str_starts_with($history[$i]['worker'], 'remote/'));
        }
    }
}
