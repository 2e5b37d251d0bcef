<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Server;

#[Group('jobs')]
final class ClusterTest extends TestCase
{
    private const MESSAGES = 126;

    public function testEachMessageIsHandledOrFailedWhileTheLeaderIsKilled(): void
    {
        $nodes = $this->serveCluster();
        $leads = array_column($this->server->members(), 'leader', 'address');
        usort($nodes, fn (Server $a, Server $b) => $leads["$b->host:8083"] <=> $leads["$a->host:8083"]);
        $nodes[0]->run('pogod queue pause default && pogod queue pause hasty');

        $hopeless = $this->project->evaluate('use Symfony\Component\Messenger\Stamp\TransportNamesStamp;
            $kinds = [["ok"], ["throw", "ok"], ["ok"], ["throw"], ["ok"], ["crash", "ok"], ["crash"]];
            for ($i = 0; $i < ' . self::MESSAGES . '; $i++) {
                $steps = [2 => ["hang"], 4 => ["hang", "ok"]][$i % 63] ?? $kinds[$i % 7];
                $to = new TransportNamesStamp($steps[0] === "hang" ? "hasty" : "async");
                $bus->dispatch($i % 7 < 2 ? new App\Row("m$i", $steps) : new App\Task("m$i", $steps), [$to]);
                end($steps) === "ok" || $hopeless[] = "m$i";
            }

            return $hopeless;');
        $nodes[0]->run('pogod queue resume hasty && pogod queue resume default');

        $this->project->await('work is under way', fn () => count($this->project->ledger('begin')) > 40);
        $nodes[0]->kill();
        $this->server = $nodes[1]->connect();
        $this->project->await('all have ended', fn () => $this->isDrained('default') && $this->isDrained('hasty'));

        $failed = $this->project->evaluate(
            'return array_map(fn ($e) => $e->getMessage()->name, [...$transports->get("failed")->all()]);',
        );
        $this->assertSame([], array_diff($hopeless, $failed));
        $this->assertSame(array_unique($failed), $failed);
        $this->assertCount(self::MESSAGES, array_unique([...$this->handled(), ...$failed]));

        $this->project->write('var/mended', '');
        $this->console('messenger:failed:retry --force');
        $this->assertCount(self::MESSAGES, $this->handled());
        $this->assertTrue($this->isDrained('failed'));
        $this->assertSame([[], []], [$this->jobs('failed'), $this->jobs('failed', 'hasty')]);
    }

    private function handled(): array
    {
        return array_unique(str_replace('done ', '', $this->project->ledger('done')));
    }

    private function isDrained(string $queue): bool
    {
        $status = json_decode(pogo_queue_status($queue))->queues[0] ?? null;

        return $status?->ready && $status->pending + $status->delayed + $status->reserved === 0;
    }
}
