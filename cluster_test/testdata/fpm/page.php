<?php

// Every script of the application calls page(), which runs the code of the current case.
// The code comes by a file, so that nothing has to be added to the request.

function page(): void
{
    $code = file_get_contents(__DIR__ . '/case');
    file_put_contents(__DIR__ . '/ran', '.', FILE_APPEND);
    eval($code);
}

function show(mixed ...$values): void
{
    echo json_encode($values, JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_INVALID_UTF8_SUBSTITUTE);
}

// Shows variables of $_SERVER, and null for those that are not set.
function server(string ...$names): void
{
    show(...array_map(static fn (string $name): mixed => $_SERVER[$name] ?? null, $names));
}

function sorted(array $values): array
{
    ksort($values);
    return $values;
}

function prefixed(string $prefix, array $values): array
{
    return sorted(array_filter($values, static fn ($name) => str_starts_with($name, $prefix), ARRAY_FILTER_USE_KEY));
}

// $_FILES, with each file's content in place of its temporary name.
function uploads(): array
{
    $files = $_FILES;
    array_walk_recursive($files, static function (mixed &$value): void {
        if (is_string($value) && is_uploaded_file($value)) {
            $value = file_get_contents($value);
        }
    });
    return $files;
}
