<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\JobQueueing;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Dispatch\Bulk;
use Pogod\Laravel\Dispatch\BulkState;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Support\PlainPhp;
use RuntimeException;
use Symfony\Component\Process\Process;

/** Of a bulk that takes several commits, all jobs run or none. A proxy holds or breaks the push at chosen points. */
#[Group(Workers::ANY)]
final class WholeBulkTest extends TestCase
{
    /** Of jobs with 16 tags, the first commit takes all but one. */
    private const JOBS = 251;

    private Process $pusher;

    public function testWorkersWaitUntilItIsWholeAndKeepItsOrder(): void
    {
        $this->serve(workers: 1);
        $this->pushUntil('jobs/batch', 2);
        $this->project->await('the worker has met a job', fn () => Node::status('default')[0]['postponed'] > 0);
        $this->assertSame([], Ledger::all());

        $this->assertSame('pushed', $this->goOn('pass'));
        $this->awaitEmptyQueues();
        $this->assertSame(array_fill_keys(range(1, self::JOBS), ['succeed']), Ledger::all());
        $this->assertSame(0, json_decode(Workers::client()->kvClear())->count);
    }

    public function testBrokenPushLetsAllJobsRunOrNone(): void
    {
        $this->serve(workers: 0);
        $ways = [
            ['jobs/batch', 2, 'lose', 'pushed', self::JOBS],
            ['jobs/batch', 2, 'lose and end', 'the outcome is unknown', 0],
            ['jobs/batch', 2, 'pass and end', 'nothing was done', 0],
            ['kv/delete', 1, 'lose', 'pushed', self::JOBS],
            ['kv/delete', 1, 'lose and end', 'all of its jobs run, or none', self::JOBS],
            ['kv/delete', 1, 'swallow and end', 'all of its jobs run, or none', 0],
        ];

        foreach ($ways as [$path, $count, $order, $answer, $run]) {
            $this->pushUntil($path, $count);
            $bulk = $this->firstBulk();
            $this->assertStringEndsWith($answer, $this->goOn($order), "$path: $order");

            $this->age($bulk);
            $this->assertSame($run ? BulkState::Whole : BulkState::Dropped, $bulk->check(), "$path: $order");
            $this->assertTrue(!$run || Queue::size() === $run);
            Queue::clear('default');
        }
    }

    public function testJobsOfAPhpThatHasDiedAreSkipped(): void
    {
        $this->serve(workers: 0);
        $this->pushUntil('jobs/batch', 2);
        $this->pusher->stop(0, 9);
        $other = Queue::push(new Step('other'));
        $this->age($this->firstBulk());

        $this->assertSame($other, $this->project->await('there is a job', fn () => Queue::pop())->getJobId());
        $this->assertSame([1, []], [Queue::size(), $this->jobs('failed')]);
        $this->assertSame(1, substr_count($this->project->read('storage/logs/laravel.log'), 'not queued whole'));
    }

    public function testPhpThatWasTakenForDeadCannotFinish(): void
    {
        $this->serve(workers: 0);
        $this->pushUntil('kv/delete', 1);
        $this->age($this->firstBulk());
        $this->assertNull(Queue::pop());

        $this->assertStringEndsWith('none of its jobs runs', $this->goOn('pass'));
        $this->assertSame(0, Queue::size());
    }

    public function testRefusalLeavesNoJobAndAnnouncesNone(): void
    {
        $this->serve(0, ["[queue]\n" => "[queue]\nmax_bytes = 7_500_000\n"]);
        $jobs = array_fill(0, 8, new Step(str_repeat('x', 1_000_000)));
        Event::listen(JobQueued::class, fn () => $this->fail('A job was announced.'));

        $this->assertSame(PogodException::QUEUE_FULL, $this->thrownBy(fn () => Queue::bulk($jobs))->getCode());
        $this->assertSame([0, 1], [Queue::size(), json_decode(Workers::client()->kvClear())->count]);

        // These store nothing, so they need no counter.
        $this->thrownBy(fn () => Queue::bulk([new Step('first', delay: 1 << 30), ...$jobs]));
        $tooLarge = $this->thrownBy(fn () => Queue::bulk([...$jobs, new Step(str_repeat('x', 2 << 20))]));
        $this->assertSame(PogodException::TOO_LARGE, $tooLarge->getCode());
        $this->assertSame([0, 0], [Queue::size(), json_decode(Workers::client()->kvClear())->count]);

        Event::listen(fn (JobQueueing $event) => throw_if($event->job->name === 'last', new RuntimeException()));
        $this->thrownBy(fn () => Queue::bulk([...$jobs, new Step('last')]));
        $this->assertSame(0, Queue::size());
    }

    /** Starts a bulk in a PHP without the extension, and returns when the proxy holds one of its requests. */
    private function pushUntil(string $path, int $count): void
    {
        $php = PlainPhp::command();
        $this->project->run('rm -f proxy.* answer');
        $this->project->start("$php " . escapeshellarg(__DIR__ . '/client/pausing-proxy.php')
            . " .pogod/pogod.sock $path $count");
        $port = $this->project->await('the proxy listens', fn () => $this->project->read('proxy.port'));

        $this->project->write('push.php', '<?php require "vendor/autoload.php";
            (require "bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            config(["services.pogod.timeout" => 180]);
            $step = fn (int $i) => new App\Step((string) $i, labels: range(1, 15));
            try {
                app("queue")->bulk(array_map($step, range(1, ' . self::JOBS . ')));
                file_put_contents("answer", "pushed");
            } catch (Throwable $e) {
                file_put_contents("answer", $e->getMessage());
            }');
        $this->pusher = $this->project->start("$php push.php", ['POGOD_URL' => "http://127.0.0.1:$port"]);
        $this->project->await('the push is held', fn () => $this->project->read('proxy.paused'));
    }

    /** @return string "pushed", or the message of what the push has thrown */
    private function goOn(string $order): string
    {
        $this->project->write('proxy.order', $order);

        return $this->project->await('the push has ended', fn () => $this->project->read('answer'));
    }

    private function firstBulk(): Bulk
    {
        return Bulk::of(json_decode(Node::jobs('default', 'ready')->current()['payload'], true));
    }

    /** Makes it look as if the last commit of the bulk was days ago. */
    private function age(Bulk $bulk): void
    {
        Workers::client()->kvExtend($bulk->key, 86400);
    }
}
