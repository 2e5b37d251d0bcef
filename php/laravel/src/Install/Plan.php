<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * What pogod:install is going to write and to say. Nothing is written before all of it is known.
 *
 * @internal
 */
final class Plan
{
    /** The text of pogod.toml. */
    public string $toml;

    /** The lines that were added to it, for a person who must write them by hand. */
    public string $added = '';

    /** The text of pogod-work.toml, or null if the run writes none. */
    public ?string $workToml = null;

    /** @var array<string, string> values for .env */
    public array $env = [];

    /** @var array<string, array{key: string, value: string|bool}> what the configuration must say then, by variable */
    public array $expected = [];

    /** @var array<string, string> values that keep the application's tests away from the node */
    public array $testEnv = [];

    /** The queue of the jobs that name none. */
    public string $defaultQueue = 'default';

    /** The node runs none of the application's PHP, so there is no pogod.toml and no script. */
    public bool $isRemote = false;

    /** Whether a reload is not enough for a running node. */
    public bool $needsRestart = false;

    /** @var array<string, string> secrets, by the file in which pogod reads each */
    public array $secrets = [];

    /** @var list<string> stubs that go beside pogod.toml */
    public array $scripts = [];

    /** @var array<string, string> migrations, by their path */
    public array $migrations = [];

    /** @var list<string> the reasons for changes that nobody asked for */
    public array $notes = [];

    /** @var list<string> what a person must do, or else work is lost or done twice */
    public array $urgent = [];

    /** @var list<string> what else is left for a person to do */
    public array $todo = [];

    /** @var list<string> differences that may not matter */
    public array $checks = [];

    public function __construct()
    {
        $this->toml = self::stub('pogod.toml');
    }

    public static function stub(string $name): string
    {
        return file_get_contents(__DIR__ . "/../../stubs/$name");
    }

    /** The secret stays out of pogod.toml, which is meant for version control. */
    public static function secretFileOf(string $app): string
    {
        return 'storage/pogod-' . rawurlencode($app) . '.key';
    }

    /** Sets a variable, which must give a key of the configuration that value. */
    public function choose(string $variable, string|bool $value, string $key): void
    {
        $this->env[$variable] = is_bool($value) ? var_export($value, true) : $value;
        $this->expected[$variable] = ['key' => $key, 'value' => $value];
    }

    /** @param list<string> $queues the most urgent first */
    public function addWorker(string $name, array $queues, array $keys): void
    {
        $this->addTable('[[worker]]', [
            'name' => $name,
            'script' => 'queue-worker.php',
            'queues' => array_values(array_unique($queues)),
            'memory_limit' => -1, // as on the command line; hosts have the 128M of pages
            'work_ahead' => 'auto',
        ] + $keys);
    }

    /** Adds lines at the top of [web], which may be missing. */
    public function addToWeb(string $lines): void
    {
        $this->addTo('web', $lines);
    }

    /** Adds lines at the top of a table, which may be missing. */
    public function addTo(string $table, string $lines): void
    {
        $header = '/^(?:\xEF\xBB\xBF)?\h*\[\h*' . $table . '\h*].*/m';
        $toml = preg_replace_callback($header, fn (array $found) => "$found[0]\n$lines", $this->toml, 1, $count);
        $this->toml = $count > 0 ? $toml : "$toml\n[$table]\n$lines\n";
        $this->added .= "\n[$table]\n$lines\n";
    }

    public function addQueue(string $name, array $keys): void
    {
        $this->addTable('[queue.' . self::encode($name) . ']', $keys);
    }

    /** False: pogod.toml has the app already, and it stays as it is. One whose id is a variable may be this one. */
    public function addWebSocketApp(string $id, string $key, string $secret, array $keys = []): bool
    {
        $file = self::secretFileOf($id);
        foreach (Toml::of($this->toml)->get('[[websocket.app]]', 'id') as $present) {
            if ($present === $id || str_contains($present, '${')) {
                $this->secrets += str_contains($this->toml, $file) ? [$file => $secret] : [];
                if ($present !== $id) {
                    $this->todo[] = "Add a [[websocket.app]] for $id, unless that with the id $present is it.";
                }

                return false;
            }
        }

        $this->secrets[$file] = $secret;
        $this->needsRestart = true;
        $this->todo[] = "Deploy $file as you deploy .env: it holds the secret of the WebSockets.";

        $this->addTable('[[websocket.app]]', ['id' => $id, 'key' => $key, 'secret_file' => $file] + $keys);

        return true;
    }

    public function addTable(string $header, array $keys): void
    {
        $this->append(self::table($header, $keys));
    }

    /** Keys whose value is null are left out. */
    public static function table(string $header, array $keys): string
    {
        return "$header\n" . implode("\n", self::pairs($keys)) . "\n";
    }

    public function append(string $table): void
    {
        $this->toml .= "\n$table";
        $this->added .= "\n$table";
    }

    /** @return array<string> a line for each key whose value is not null */
    public static function pairs(array $keys): array
    {
        return collect($keys)->whereNotNull()->map(fn ($value, $key) => "$key = " . self::encode($value))->all();
    }

    public static function encode(mixed $value): string
    {
        return match (true) {
            !is_array($value) => json_encode($value, JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE),
            array_is_list($value) => '[' . implode(', ', array_map(self::encode(...), $value)) . ']',
            default => '{ ' . implode(', ', self::pairs($value)) . ' }',
        };
    }
}
