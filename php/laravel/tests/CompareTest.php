<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Compare\Difference;
use App\Compare\Scenario;
use Illuminate\Support\Str;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\TestCase;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\StockRecords;
use Pogod\Laravel\Tests\Support\Workers;
use SebastianBergmann\Diff\Differ;
use SebastianBergmann\Diff\Output\DiffOnlyOutputBuilder;
use Symfony\Component\Process\Process;

/**
 * One application, in compare/, goes through queue:work on the database driver and through pogod's worker script.
 * Each side plays all scenarios once and records what happens. The records must be equal, but for a Difference.
 *
 *     SCENARIOS='^batches' scripts/test-laravel.sh --filter CompareTest     plays only some
 */
#[Group(Workers::ANY)]
final class CompareTest extends TestCase
{
    private const QUEUES = ['high', 'default', 'gate'];

    /** @var array<string, array{Project, ?Process}> each side's application, and its stage if that is here */
    private static array $sides = [];

    private static ?StockRecords $stock = null;

    public static function tearDownAfterClass(): void
    {
        foreach (self::$sides as [$project]) {
            $project->remove();
        }
        self::$stock = null;
    }

    public static function scenarios(): iterable
    {
        spl_autoload_register(function (string $class): void {
            if (str_starts_with($class, 'App\\Compare\\')) {
                require __DIR__ . '/compare/' . strtr(Str::after($class, 'Compare\\'), '\\', '/') . '.php';
            }
        });

        foreach (Scenario::all() as $name => $scenario) {
            yield $name => [$scenario];
        }
    }

    #[DataProvider('scenarios')]
    public function testSameResult(Scenario $scenario): void
    {
        if (!$scenario->canRun()) {
            $this->markTestSkipped("Laravel lacks $scenario->needs.");
        }

        self::$sides = self::$sides ?: [
            'queue:work' => self::startQueueWork(),
            'pogod' => Workers::areRemote() ? self::startRemote() : self::startPogod(),
        ];
        [$stock, $pogod] = [$this->record('queue:work'), $this->record('pogod')];
        $applies = fn (Difference $difference): bool => !Workers::areRemote() || $difference->appliesRemotely();
        $differences = array_filter($scenario->differs, $applies);

        $this->assertNotEmpty($scenario->shows, 'A scenario must show that it has run.');
        $this->assertShows($scenario->shows, $stock, 'queue:work');
        $this->assertDiffersOnlyIn($differences, $stock, $pogod);
        $this->assertShows($scenario->shows, $pogod, 'pogod');
    }

    public function testTheGuideListsTheDifferences(): void
    {
        $guide = file_get_contents(__DIR__ . '/../../../docs/laravel-queues.md');
        $section = Str::betweenFirst($guide, "## What differs from `queue:work`\n", "\n#");
        preg_match_all('/^\| (.+?) \|/m', Str::after($section, '|---'), $cells);

        $this->assertSame(array_column(Difference::cases(), 'value'), $cells[1]);
    }

    public function testEachDifferenceHasAScenario(): void
    {
        if (getenv('SCENARIOS')) {
            $this->markTestSkipped('Only some scenarios are chosen.');
        }

        $shown = collect(Scenario::all())->flatMap(fn (Scenario $scenario) => $scenario->differs)->pluck('name');

        $this->assertSame([], array_diff(array_column(Difference::cases(), 'name'), $shown->all()));
    }

    private static function startQueueWork(): array
    {
        $project = self::application();
        self::$stock = new StockRecords();
        symlink(self::$stock->path, "$project->dir/storage/records");
        if (!self::$stock->areOwn) {
            return [$project, null];
        }

        $project->replace('.env', 'QUEUE_CONNECTION=pogod', 'QUEUE_CONNECTION=database');
        $queues = implode(',', self::QUEUES);

        return self::start($project, escapeshellarg(PHP_BINARY) . " artisan queue:work --sleep=0.02 --queue=$queues");
    }

    private static function startRemote(): array
    {
        $project = self::application();
        $project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        Workers::serve($project);
        $queues = implode(',', self::QUEUES);

        return self::start($project, Workers::php() . " artisan queue:work --sleep=0.02 --queue=$queues");
    }

    private static function startPogod(): array
    {
        $project = self::application();
        $project->replace('pogod.toml', '"default"]', substr(json_encode(self::QUEUES), 1));
        $project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $project->replace('pogod.toml', "[queue]\n", "[php]\nkill_grace = \"4s\"\n\n[queue]\n");

        return self::start($project, 'env QUEUE_SLEEP=0.02 pogod serve');
    }

    private static function application(): Project
    {
        $project = Project::installed()->onlyForJobs()->keep();
        $project->run('cp -r ' . escapeshellarg(__DIR__ . '/compare') . ' app/Compare');
        $project->replace('config/app.php', 'App\Provider', 'App\Compare\Provider');
        $project->run('mv app/Compare/artisan artisan');
        $project->run('cd storage && touch central.sqlite queue.sqlite ada.sqlite bob.sqlite');

        return $project;
    }

    private static function start(Project $project, string $workers): array
    {
        $env = ['POGOD_SOCKET' => false, 'POGOD_WEB_PROCESSES' => 1];
        foreach (['WEB', 'WEBSOCKET', 'ADMIN', 'CLUSTER'] as $i => $listener) {
            $env["POGOD_{$listener}_LISTEN"] = '127.0.0.' . ($i + 1) . ':0';
        }

        $command = Workers::php() . ' app/Compare/play.php ' . escapeshellarg($workers);

        return [$project, $project->start($command, $env)];
    }

    /** @return list<string> what a side has recorded for this test's scenario */
    private function record(string $side): array
    {
        [$project, $stage] = self::$sides[$side];

        return $project->await("$side has played the scenario", function () use ($project, $stage, $side) {
            $running = $stage?->isRunning() ?? self::$stock->areBeingPlayed();
            $lines = explode("\n", $project->read('storage/records'), -1);
            $record = array_column(array_map(json_decode(...), $lines), 1, 0)[$this->dataName()] ?? null;
            if ($record === null && !$running) {
                $this->fail("The stage of $side has ended:\n" . $project->read('storage/logs/processes.log'));
            }

            return $record;
        });
    }

    /**
     * @param list<string> $patterns
     * @param list<string> $record
     */
    private function assertShows(array $patterns, array $record, string $side): void
    {
        foreach ($record as $line) {
            if ($patterns && Str::is($patterns[0], $line)) {
                array_shift($patterns);
            }
        }

        $this->assertSame([], $patterns, "The record of $side lacks lines:\n" . implode("\n", $record));
    }

    /**
     * Each line that only one side has must belong to one of the differences, and each of these must show.
     *
     * @param list<Difference> $differences
     * @param list<string> $stock
     * @param list<string> $pogod
     */
    private function assertDiffersOnlyIn(array $differences, array $stock, array $pogod): void
    {
        $marks = [Differ::OLD => ' ', Differ::REMOVED => '-', Differ::ADDED => '+'];
        $diff = collect((new Differ(new DiffOnlyOutputBuilder()))->diffToArray($stock, $pogod))
            ->map(fn (array $line) => "{$marks[$line[1]]} $line[0]");
        $both = "(- is queue:work, + is pogod)\n" . $diff->implode("\n");

        $allowed = ['  *'];
        foreach ($differences as $difference) {
            foreach ($difference->always() as $pattern) {
                $this->assertTrue(
                    $diff->contains(fn (string $line) => Str::is($pattern, $line)),
                    "$difference->name is listed as a difference, but there is no line \"$pattern\". $both",
                );
            }
            array_push($allowed, ...$difference->always(), ...$difference->sometimes());
        }

        $unlisted = $diff->reject(fn (string $line) => Str::is($allowed, $line));
        $this->assertSame([], $unlisted->values()->all(), "The results differ. $both");
    }
}
