<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Queue\Events\JobProcessed;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\ManuallyFailedException;
use Illuminate\Queue\MaxAttemptsExceededException;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use LogicException;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;
use Throwable;

/** When a failed job has a record, and what the record says. */
#[Group(Workers::ANY)]
final class FailureRecordTest extends TestCase
{
    public function testRecordHasEveryExceptionOfTheChain(): void
    {
        $this->serve(workers: 0);

        $short = new RuntimeException('outer', 0, new LogicException('inner'));
        $this->assertSame((string) $short, $this->recordOf($short));
        $this->assertStringStartsWith(ManuallyFailedException::class, $this->recordOf(null));

        foreach ([[3, 1, 300], [3, 20_000, 0], [100, 1000, 50]] as [$length, $padding, $depth]) {
            for ($e = null, $i = 0; $i < $length; $i++) {
                $e = $this->madeAtDepth($depth, "cause $i. \xff" . str_repeat('é', $padding), $e);
            }

            $text = $this->recordOf($e);
            preg_match_all('/LogicException: cause (\d+)\./', $text, $found);
            $this->assertEquals(range(0, $length - 1), $found[1]);
            if ($length === 3) {
                $this->assertSame(3, preg_match_all('/FailureRecordTest.php:\d+\nStack trace:\n#0 /', $text));
            }
        }
    }

    public function testRecordExistsWhateverTheJobDidBefore(): void
    {
        $this->serve(workers: 1);
        $plans = [
            'postpone+throw' => 'RuntimeException: postpone+throw broke',
            'postpone+fail' => ManuallyFailedException::class . ': given up',
            'delete+throw' => 'RuntimeException: delete+throw broke',
            'delete+fail' => ManuallyFailedException::class . ': given up',
            'postpone+fail+crash' => ManuallyFailedException::class . ': given up',
            'crash' => MaxAttemptsExceededException::class . ': App\Step has been attempted too many times.'
                . (Workers::areRemote() ? ' in ' : "\npogod: PHP"),
        ];
        foreach (array_keys($plans) as $plan) {
            Queue::push(new Step($plan, $plan, tries: 1, maxExceptions: 1));
        }
        Queue::push(new Step('has tries left', 'delete+throw', tries: 2));
        $this->project->await('only the released jobs are left', fn () => Queue::delayedSize() === 3
            && Ledger::of('has tries left') && Queue::totalSize() === 3);

        $records = collect(app('queue.failer')->all())
            ->groupBy(fn (object $record) => unserialize(json_decode($record->payload)->data->command)->name);
        $this->assertEqualsCanonicalizing(array_keys($plans), $records->keys()->all());
        foreach ($plans as $plan => $start) {
            $this->assertStringStartsWith($start, $records[$plan]->sole()->exception);
            $this->assertStringStartsWith('{"uuid"', $records[$plan]->sole()->payload);
        }
        $this->assertSame(['postpone+throw', 'RuntimeException'], Ledger::of('postpone+throw'));
        $this->assertSame(['delete+throw'], Ledger::of('delete+throw'));
    }

    public function testReleasedJobThatFailsTwiceHasOneRecord(): void
    {
        $this->serve(workers: 0);
        Queue::push(new Step('job', 'release+throw', tries: 1));
        $this->artisan('queue:work --stop-when-empty --sleep=0');

        $this->assertSame(['release+throw', 'RuntimeException', 'MaxAttemptsExceededException'], Ledger::of('job'));
        $this->assertStringStartsWith('RuntimeException', collect(app('queue.failer')->all())->sole()->exception);
    }

    public function testLateRecordCanBeRetriedBothWays(): void
    {
        $this->serve(workers: 0);

        foreach ([Workers::php() . ' artisan queue:retry', 'pogod queue retry default'] as $retry) {
            Queue::push(new Step('job', 'delete+fail'));
            $job = tap(Queue::pop())->fire();
            $this->assertNull(Queue::pop());

            $this->server->run("$retry " . $this->jobs('failed')[0]['id']);
            $again = tap(Queue::pop())->delete();
            $this->assertSame([$job->payload(), 1], [$again->payload(), $again->attempts()]);
        }
    }

    public function testLateRecordThatTheQueueRefusesGoesToTheOtherProvider(): void
    {
        $this->serve(workers: 0, tomlChanges: ['[web]' => "[queue.default]\nmax_messages = 1\n[web]"]);
        Queue::push(new Step('job'));
        $job = Queue::pop();
        $job->release(3600);
        $job->fail(new RuntimeException('no room'));

        $this->assertStringContainsString('no room', app('queue.failer')->find($job->uuid())->exception);
    }

    public function testJobThatIsDoneOrDroppedGetsNoRecordFromAListener(): void
    {
        $this->serve(workers: 0);
        Event::listen(JobProcessed::class, fn () => throw new RuntimeException());
        Queue::push(new Step('job'));
        app('queue.worker')->runNextJob('pogod', 'default', new WorkerOptions());

        Event::listen(fn (JobProcessing $event) => [$event->job->delete(), throw new RuntimeException()]);
        Queue::push(new Step('job'));
        app('queue.worker')->runNextJob('pogod', 'default', new WorkerOptions());

        $this->assertSame([['succeed'], 0, []], [Ledger::of('job'), Queue::size(), $this->jobs('failed')]);
    }

    public function testJobThatIsReleasedAfterItsFailureHasRecordAndComesAgain(): void
    {
        $this->serve(workers: 0);
        Queue::failing(fn (object $event) => $event->job->release());
        Queue::push(new Step('job'));
        Queue::pop()->fail(new RuntimeException());

        $this->assertSame([1, 2], [app('queue.failer')->count(), Queue::pop()->attempts()]);
    }

    private function recordOf(?Throwable $e): string
    {
        $id = Queue::push(new Step('job'));
        Queue::pop()->fail($e);

        return app('queue.failer')->find($id)->exception;
    }

    private function madeAtDepth(int $depth, string $message, ?Throwable $previous): Throwable
    {
        return $depth > 0
            ? $this->madeAtDepth($depth - 1, $message, $previous)
            : new LogicException($message, 0, $previous);
    }
}
