<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\TestCase;

/** UniqueKeyStamp with onDuplicate. */
#[Group('jobs')]
final class ReplacingTest extends TestCase
{
    private const PRELUDE = <<<'PHP'
        use App\Task;
        use Pogod\Symfony\Stamp\UniqueKeyStamp;
        use Symfony\Component\Messenger\Stamp\{DelayStamp, TransportMessageIdStamp};
        $send = fn (Task $task, string $how = 'replace', int $delay = 0) => $bus
            ->dispatch($task, [new UniqueKeyStamp('k', $how), new DelayStamp($delay)])
            ->last(TransportMessageIdStamp::class)->getId();
        PHP;

    public function testTenDebouncedMessagesRunOnceADelayAfterTheLast(): void
    {
        $this->serve();
        [$ids, $lastAt] = $this->evaluate(<<<'PHP'
            $ids = array_map(fn (int $n) => $send(new Task("$n"), 'debounce', 3600_000), range(1, 9));
            $lastAt = microtime(true);

            return [[...$ids, $send(new Task('10'), 'debounce', 300)], $lastAt];
            PHP);

        [$job] = $this->awaitJobs(1, 'completed');
        $this->assertSame([[$job['id']], ['done 10']], [array_unique($ids), $this->project->ledger('done')]);
        $this->assertGreaterThan($lastAt + 0.29, date_create($job['history'][0]['started_at'])->format('U.u'));
        $this->assertSame([], $this->jobs('delayed'));
    }

    public function testMessagesDuringARunGiveOneMoreRunAfterIt(): void
    {
        $this->serve(2);
        $this->evaluate('$send(new Task("0", ["hang"]));');
        $this->project->await('it runs', fn () => $this->project->ledger('begin'));

        $ids = $this->evaluate('return array_map(fn (int $n) => $send(new Task("$n")), [1, 2, 3]);');
        $this->assertSame(array_unique($ids), array_column($this->jobs('delayed'), 'id'));
        $this->project->write('var/mended', '');

        $this->awaitJobs(2, 'completed');
        $this->assertSame(['begin 0', 'done 0', 'begin 3', 'done 3'], $this->project->ledger());
    }

    public function testAMessageEndsItsRetriesFirstAndNeverReplacesItsSuccessor(): void
    {
        $this->serve(0);
        $this->evaluate('$send(new Task("old", ["throw", "throw", "throw", "ok"]));');
        $this->console('messenger:consume async --limit=1');
        $this->evaluate('$send(new Task("newer")); $send(new Task("last"));');

        $this->console('messenger:consume async --limit=2 --sleep=0.02');
        $this->awaitJobs(1, 'ready');
        $this->assertSame(array_fill(0, 3, 'begin old'), $this->project->ledger());

        $this->console('messenger:failed:retry --force ' . $this->jobs('ready', 'failed')[0]['id']);
        $this->console('messenger:consume async --limit=1');
        $this->assertSame(['done old', 'done last'], $this->project->ledger('done'));
    }

    public function testAnEnvelopeThatIsSentAgainReplacesNothing(): void
    {
        $this->serve(0);

        $this->assertSame(['new', 'old'], $this->evaluate(<<<'PHP'
            $async = $transports->get('async');
            $old = $async->find($send(new Task('old')));
            $async->ack($old);
            $send(new Task('new'));
            $bus->dispatch(new Symfony\Component\Messenger\Message\RedispatchMessage($old, 'async'));

            return array_map(fn ($envelope) => $envelope->getMessage()->name, [...$async->all()]);
            PHP));
    }

    private function evaluate(string $code): mixed
    {
        return $this->project->evaluate(self::PRELUDE . $code);
    }
}
