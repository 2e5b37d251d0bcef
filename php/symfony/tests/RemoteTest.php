<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\RequestLog;
use Symfony\Component\Process\Process;

/** What only a remote worker does. */
#[Group('remote-only')]
final class RemoteTest extends TestCase
{
    private RequestLog $requests;

    protected function setUp(): void
    {
        $this->project = Project::installed('remote');
        $this->serve(0);
    }

    public function testMessageCostsOneRequest(): void
    {
        $this->recordRequests();
        $this->sendTo('low', ...array_fill(0, 30, 'Task("a")'));
        $this->console('messenger:consume async low --limit=30');

        $this->assertCount(30, $this->jobs('completed', 'low'));
        $added = $this->requests->addedByStalls();
        $this->assertGreaterThanOrEqual(30, $this->requests->count('/api/v1/(offers|queues)'));
        $this->assertLessThanOrEqual(36 + $added, $this->requests->count('/api/v1/(offers|queues)'));
        $this->assertLessThan(45 + $added, $this->requests->count('/api/v1/'));
    }

    public function testMessageOnItsLastAttemptComesWithNoAck(): void
    {
        $this->project->replace('config/packages/remote.yaml', 'low?', 'low?max_unfinished=1&');
        $this->project->run('rm -r var/cache'); // cache:clear keeps a container that is from the same second
        $this->recordRequests();
        $this->sendTo('low', ...array_fill(0, 4, 'Task("a")'));
        $this->console('messenger:consume low --limit=4');

        $this->assertSame([4, 0], [count($this->jobs('completed', 'low')), $this->requests->count('"accept"')]);
    }

    public function testOnePollWaitsForAllTransportsButNotWithABatch(): void
    {
        $this->recordRequests();

        // From Symfony 8.1 on, a batch waits while the worker sleeps, with any transport.
        $keepsBatches = $this->project->evaluate('return Pogod\Symfony\Messenger\FlushMiddleware::isNeeded();');
        $worker = $this->consume('async low --sleep=' . ($keepsBatches ? 1 : 3600));

        foreach ([['low', 'Task("0")'], ['async', 'Row("1")'], ['low', 'Task("2")']] as $i => [$transport, $message]) {
            $this->project->await('a poll waits', fn () => $this->requests->count('"wait":20') > $i);
            $this->sendTo($transport, $message);
            $this->project->await('it is done', fn () => $this->project->ledger("done $i"));
        }
        $this->project->await('a poll waits', fn () => $this->requests->count('/ack .*/ack .*/ack .*"wait":20'));

        $this->assertSame(4, $this->requests->count('"wait":20'));
        $this->assertTrue($worker->isRunning());
    }

    public function testPollDelaysNeitherTheEndNorAnotherTransport(): void
    {
        $this->recordRequests();
        $this->console('messenger:consume low memory --time-limit=1 --sleep=0.2');
        $this->assertGreaterThan(0, $this->requests->count('"wait":0\\.[0-2]'));
        $this->assertSame(0, $this->requests->count('"wait":(0\\.[3-9]|[1-9])'));

        $this->console('messenger:consume low --time-limit=1 --sleep=0');
        $this->assertSame(0, $this->requests->count('"wait":20'));

        $worker = $this->consume('low --sleep=0');
        $this->project->await('a poll waits', fn () => $this->requests->count('"wait":20'));
        $this->assertSame(0, $worker->stop(15));
    }

    public function testPollHoldsNoOfferBehindAnotherTransport(): void
    {
        $this->recordRequests();
        $this->sendTo('low', 'Task("a")');
        $this->console('messenger:consume async memory low --limit=1');

        $this->assertGreaterThan(0, $this->requests->count('"queues":\["low"\],"wait"'));
        $this->assertSame(0, $this->requests->count(',"low"\],"wait"'));
    }

    public function testWorkerAndItsMessageOutliveTheNode(): void
    {
        $this->sendTo('low', 'Task("a", ["hang"])', 'Task("b", ["hang"])');
        $busy = $this->consume('low --limit=1');
        $this->project->await('a runs', fn () => $this->project->ledger('begin a'));

        $this->server->kill();
        $this->project->write('var/mended', '');
        $late = $this->consume('low --limit=1');
        $this->project->await('it says why', fn () => str_contains($this->log(), 'The worker keeps trying'));
        $this->server->start()->connect();

        $this->assertSame([1, 1], array_column($this->awaitJobs(2, 'completed', 'low'), 'attempts'));
        $this->assertSame([0, 0], [$busy->wait(), $late->wait()]);
    }

    #[Group('each-symfony')]
    public function testWorkerFinishesItsMessageAfterSigquit(): void
    {
        $this->sendTo('low', 'Task("a", ["hang"])', 'Task("b")');
        $worker = $this->consume('low --limit=2');
        $this->project->await('a runs', fn () => $this->project->ledger('begin a'));

        $worker->signal(3);
        $this->project->write('var/mended', '');

        $this->assertSame(0, $worker->wait());
        $this->assertCount(1, $this->jobs('completed', 'low'));
    }

    public function testStopWorkersNeedsNoSharedCache(): void
    {
        $elsewhere = $this->project->copy();
        $elsewhere->run('console messenger:stop-workers');
        $worker = $this->consume('async --sleep=0.1');
        $this->sendTo('async', 'Task("a")', 'Task("b")');
        $this->awaitJobs(2, 'completed');

        $elsewhere->run('console messenger:stop-workers');
        $this->project->await('it has ended', fn () => !$worker->isRunning());
        $this->assertSame(0, $worker->getExitCode());
    }

    public function testOnlyAHandlerTimesOut(): void
    {
        $this->sendTo('brief', 'Task("a")', 'Row("b")');
        $this->console('messenger:consume brief --time-limit=3');

        $this->assertSame(['done a', 'done b'], $this->project->ledger('done'));
    }

    public function testKeepaliveReachesTheNodeAndDoesNotWaitForIt(): void
    {
        if (!Project::hasSymfony7()) {
            $this->markTestSkipped('Symfony 6.4 has no keepalive.');
        }
        $this->recordRequests();
        $this->sendTo('hasty', 'Task("a", ["hang"])');
        $this->consume('hasty --keepalive=1 -vv');
        $this->project->await('it has asked for more time', fn () => $this->requests->count('/touch ') > 1);

        // A touch that waited would hold the handler for a minute, and then fail.
        $this->server->kill();
        $alarms = fn () => substr_count($this->log(), 'Sending keepalive');
        $before = $alarms();
        $this->project->await('the handler goes on', fn () => $alarms() > $before + 2);
        $this->assertStringNotContainsString('Keepalive request failed', $this->log());
    }

    public function testWorkerWithoutAnyMemoryGivesItsMessageBack(): void
    {
        $this->sendTo('low', 'Task("a", ["fill"])');
        $said = $this->server->run('! console messenger:consume low 2>&1');

        $reason = $this->jobs('ready', 'low')[0]['history'][0]['reason'] ?? '';
        $this->assertStringContainsString('Allowed memory size', $reason, $said);
    }

    public function testWithoutPcntlItWarnsOnceAndWorks(): void
    {
        $this->sendTo('low', 'Task("a")', 'Task("b")');
        $said = $this->project->run('console messenger:consume low --limit=2 2>&1', RemoteWorkers::withoutPcntl());

        $this->assertSame(1, preg_match_all('/WARNING.*pcntl/', $said), $said);
        $this->assertCount(2, $this->jobs('completed', 'low'));
    }

    public function testSettingsComeFromDotenvAndAWrongTokenEndsTheWorker(): void
    {
        $this->sendTo('low', 'Task("a")');
        $this->project->write('.env.local', strtr($this->project->read('var/remote.env'), ' ', "\n"));
        $this->project->write('var/remote.env', '');

        $said = $this->server->run('! POGOD_TOKEN=wrong console messenger:consume low 2>&1');
        $this->assertStringContainsString('token', $said);

        $this->console('messenger:consume low --limit=1');
        $this->assertSame([1], array_column($this->jobs('completed', 'low'), 'attempts'));
    }

    public function testSettingsComeFromTheVault(): void
    {
        $this->sendTo('low', 'Task("a")');
        foreach (explode(' ', $this->project->read('var/remote.env')) as $setting) {
            [$name, $value] = explode('=', $setting);
            $this->project->run("printf %s $value | console secrets:set $name -");
        }
        $this->project->write('var/remote.env', '');

        $this->console('messenger:consume low --limit=1 --time-limit=30');
        $this->assertCount(1, $this->jobs('completed', 'low'));
    }

    private function consume(string $arguments): Process
    {
        return $this->project->start("console messenger:consume $arguments");
    }

    private function recordRequests(): void
    {
        $node = "{$this->server->host}:8082";
        $this->requests = new RequestLog($this->project, $node);
        $this->project->replace('var/remote.env', $node, $this->requests->address);
    }

    private function log(): string
    {
        return $this->project->read('var/log/processes.log');
    }
}
