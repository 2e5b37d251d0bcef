<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\BookTrip;
use App\ImportFiles;
use App\Ledger;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Guide;

/** Runs the classes of docs/laravel-steps.md. */
#[Group(Workers::ANY)]
final class StepsRecipesTest extends StepsTestCase
{
    private const OTHERS = [
        'CancelBooking' => 'extends Step { function handle(): void { Ledger::add("trip", "cancel $this->name"); } }',
        'ImportFile' => 'extends Step { function handle(): void { throw_if($this->name === "bad"); } }',
        'SendReport' => 'extends Step { function handle(): void { Ledger::add("reports", $this->name); } }',
        'Agency' => '{ static function book($part, $trip) {
            Ledger::add("trip", "book $part");
            return $part === "car" ? posix_kill(getmypid(), 9) : "$part-$trip";
        } }',
    ];

    protected function setUp(): void
    {
        $this->serve(workers: 1);
        (new Guide($this->project, 'php'))->follow('laravel-steps.md');
        foreach (self::OTHERS as $class => $code) {
            $this->project->write("app/$class.php", "<?php namespace App; class $class $code");
        }
    }

    public function testFinishedStepsAreUndoneAfterTheLastCrash(): void
    {
        require "{$this->project->dir}/app/BookTrip.php";
        Queue::push(new BookTrip(7));

        $this->awaitEmptyQueues();

        $this->assertSame(
            ['book flight', 'book hotel', 'book car', 'book car', 'book car', 'cancel hotel-7', 'cancel flight-7'],
            Ledger::of('trip'),
        );
    }

    public function testAJobWaitsForItsBatch(): void
    {
        require "{$this->project->dir}/app/ImportFiles.php";
        Queue::push(new ImportFiles(['a', 'b']));
        Queue::push(new ImportFiles(['a', 'bad', 'c']));

        $this->awaitEmptyQueues();

        $this->assertCount(1, Ledger::of('reports'));
        $failed = array_column($this->jobs('failed'), 'name');
        $this->assertEqualsCanonicalizing(['App\ImportFile', 'App\ImportFiles'], $failed);
    }
}
