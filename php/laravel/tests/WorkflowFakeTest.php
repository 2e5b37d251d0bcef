<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Part;
use App\SecretWorkflow;
use App\Workflow;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Steps;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

/** all() and tryStep() without a node, as in the tests of an application. */
final class WorkflowFakeTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->boot();
    }

    public function testChildrenRunAtOnce(): void
    {
        $sleeper = new Workflow(static function (Workflow $job): void {
            $job->sleep('rest', 60);
            $job->result('b');
        });
        $job = Workflow::of([new Part('a', connection: 'redis', afterCommit: true), SecretWorkflow::of([$sleeper])]);

        DB::transaction($job->handle(...));
        dispatch($job);
        $steps = Steps::fake();
        dispatch($job);

        $this->assertSame(['["b"]' => 3, '["a",["b"]]' => 3], array_count_values(Ledger::of('all')));
        $this->assertSame(['a', ['b']], $steps->of($job)->result());
    }

    public function testAChildFailsInAnyWay(): void
    {
        $job = Workflow::of([new Part('a', 'throw'), new Part('b', 'fail'), new Part('c', 'release'), new Part('d')]);
        $e = $this->thrownBy($job->handle(...));

        $this->assertSame([3 => 'd'], $e->results());
        $this->assertStringContainsString('given up', $e->outcomes[1]->error);
        $this->assertSame(['throw', 'RuntimeException'], Ledger::of('a'));
    }

    public function testARetryRunsOnlyTheFailedChild(): void
    {
        $steps = Steps::fake();
        $job = Workflow::of([new Part('a'), new Part('b', failsOnce: true)]);
        $this->thrownBy(fn (): mixed => Bus::dispatch($job));

        $this->assertSame([['a', 'b'], ['succeed']], [$steps->of($job)->retry()->result(), Ledger::of('a')]);
    }

    #[TestWith([Bus::class, 'assertDispatched'])]
    #[TestWith([Queue::class, 'assertPushed'])]
    public function testAFakedChildIsOnlyRecorded(string $facade, string $assert): void
    {
        $facade::fake([Part::class]);
        $job = Workflow::of([new Part('a'), Workflow::of([])]);
        $this->assertSame([null, []], Steps::fake()->run($job)->result());
        $facade::$assert(Part::class, 1);

        $steps = Steps::fake();
        $steps->of($job)->runChildrenWith(fn (object $child): string => $child->name);
        $this->assertSame([['a', 'journey'], []], [$steps->run($job)->result(), Ledger::of('a')]);
    }

    public function testOnlyTheFakeStopsAtABackOff(): void
    {
        $job = new Workflow(static function (Workflow $job): void {
            $job->tryStep('charge', static fn (): bool => throw_if(Workflow::isFirst($job->name)), backoff: 30);
        });
        dispatch($job);
        $this->assertCount(2, Ledger::of('journey'));

        $job->name = 'faked';
        $fake = Steps::fake()->run($job);
        $this->assertSame([30.0, true], [$fake->seconds(), $fake->skip()->isFinished()]);
    }
}
