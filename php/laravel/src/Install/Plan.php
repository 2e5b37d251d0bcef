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

    /** @var list<string> the commands of remote workers */
    public array $commands = [];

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
            'queues' => array_values(array_unique(['failures', ...$queues])),
            'memory_limit' => -1, // as on the command line; hosts have the 128M of pages
            'work_ahead' => 'auto',
        ] + $keys);
    }

    /** It takes no job. With the default of `queues`, pogod would count "default" as served. */
    public function addSweeper(string $name, string $script): void
    {
        $keys = ['name' => $name, 'script' => $script, 'processes' => 1, 'queues' => ['pogod-outbox']];
        $this->addTable('[[worker]]', $keys);
    }

    /** @param array<string, string> $env */
    public function setWebWorker(string $script, array $env): void
    {
        $keys = implode("\n", self::pairs(['worker' => $script, 'env' => $env]));
        $this->toml = Toml::withLines($this->toml, 'web', $keys);
        $this->needsRestart = true;
    }

    public function addQueue(string $name, array $keys): void
    {
        $this->addTable('[queue.' . self::encode($name) . ']', $keys);
    }

    /** An app that pogod.toml has already stays as it is. */
    public function addWebSocketApp(string $id, string $key, string $secret, array $keys = []): void
    {
        $file = self::secretFileOf($id);
        foreach (Toml::tables($this->toml, 'websocket.app') as $table) {
            if (Toml::value($table, 'id') === $id) {
                $this->secrets += Toml::names($table, $file) ? [$file => $secret] : [];

                return;
            }
        }

        $this->secrets[$file] = $secret;
        $this->needsRestart = true;
        $this->todo[] = "Deploy $file as you deploy .env: it holds the secret of the WebSockets.";

        $this->addTable('[[websocket.app]]', ['id' => $id, 'key' => $key, 'secret_file' => $file] + $keys);
    }

    /** Keys whose value is null are left out. */
    private function addTable(string $header, array $keys): void
    {
        $this->toml .= "\n$header\n" . implode("\n", self::pairs($keys)) . "\n";
    }

    private static function pairs(array $keys): array
    {
        return collect($keys)->whereNotNull()->map(fn ($value, $key) => "$key = " . self::encode($value))->all();
    }

    private static function encode(mixed $value): string
    {
        return match (true) {
            !is_array($value) => json_encode($value, JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE),
            array_is_list($value) => '[' . implode(', ', array_map(self::encode(...), $value)) . ']',
            default => '{ ' . implode(', ', self::pairs($value)) . ' }',
        };
    }
}
