<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Customer;
use App\Ledger;
use App\Step;
use App\Workflow;
use Illuminate\Support\Collection;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;

/** The tags that the package adds get only the room that a step's own tags leave. */
final class StepTagsTest extends WorkflowTestCase
{
    #[TestWith(['children'])]
    #[TestWith(['bulk'])]
    public function testTagsOfModelsGiveWay(string $way): void
    {
        dispatch(new Workflow(static function (Workflow $job) use ($way): void {
            $models = fn (int $n): Collection => collect(range(1, 20))
                ->map(fn (int $id): Customer => (new Customer())->forceFill(['id' => 100 * $n + $id]));
            $jobs = array_map(fn (int $n): Step => new Step("$n", models: $models($n)), range(1, 300));
            $jobs[] = new Step('own', labels: ['a', 'b']);

            $way === 'bulk' ? $job->step('bulk', fn () => Queue::bulk($jobs)) : $job->gather($jobs);
        }));
        $this->workOnce();

        $tags = array_column($this->jobs('ready', $this->queue), 'tags');
        $this->assertSame([301, []], [count($tags), Ledger::of('failed')]);
        $this->assertSame([Step::class, 'App\Customer:101'], array_slice($tags[0], 0, 2));
        $this->assertSame([13, [Step::class, 'a', 'b']], [count($tags[0]), $tags[300]]);
    }

    #[TestWith([10, 400])]
    #[TestWith([11, 0])]
    public function testOnlyTheOwnTagsCount(int $each, int $pushed): void
    {
        dispatch(new Workflow(static function (Workflow $job) use ($each): void {
            $job->gather(array_map(fn (int $n): Step => new Step("$n", labels: range(1, $each)), range(1, 400)));
        }));
        $this->workOnce();

        $this->assertSame($pushed, Queue::pendingSize());
    }
}
