<?php

// Prints what the Composer package in a directory declares for others, one name a line. It reads tokens and loads
// nothing, so it needs no framework. The names of what is marked internal begin with "internal ".

declare(strict_types=1);

/** Takes the tokens before the first that is one of $ends, outside brackets. That one stays. */
function takeUntil(array &$tokens, array $ends): array
{
    for ($taken = [], $depth = 0; $tokens && ($depth > 0 || !$tokens[0]->is($ends));) {
        $taken[] = $token = array_shift($tokens);
        $depth += (int) $token->is(['(', '[', '{', '${', '#[']) - (int) $token->is([')', ']', '}']);
    }

    return $taken;
}

/** Returns the text of the tokens of a kind. */
function texts(array $tokens, int|string|array $kind): array
{
    return array_column(array_filter($tokens, fn (PhpToken $token) => $token->is($kind)), 'text');
}

/** Lists a method once for each number of arguments that it takes, and the public properties that it promotes. */
function method(string $class, array $tokens): Generator
{
    $head = takeUntil($tokens, ['(']);
    $name = $class . (texts($head, T_STATIC) ? '::' : '->') . end($head)->text;
    $public = !texts($head, [T_PRIVATE, T_PROTECTED]);

    $given = [];
    while (array_shift($tokens)->text !== ')' && $parameter = takeUntil($tokens, [',', ')'])) {
        if ($public && texts($parameter, ['=', T_ELLIPSIS])) {
            yield "$name(" . implode(', ', $given) . ')';
        }
        $given[] = $variable = texts($parameter, T_VARIABLE)[0];
        if (texts($parameter, [T_PUBLIC, T_READONLY]) && !texts($parameter, [T_PRIVATE, T_PROTECTED])) {
            yield "$class->$variable";
        }
    }

    if ($public) {
        yield "$name(" . implode(', ', $given) . ')';
    }
}

/** Lists a member of a class, given its tokens without the body of a method. */
function member(string $class, array $tokens): Generator
{
    if ($tokens[0]->is(T_DOC_COMMENT)) {
        foreach (member($class, array_slice($tokens, 1)) as $name) {
            yield "internal $name";
        }

        return;
    }
    if (texts($tokens, T_FUNCTION)) {
        yield from method($class, $tokens);

        return;
    }

    $head = takeUntil($tokens, ['=']);
    $name = end($head)->text;
    if ($name === '$signature') { // of an artisan command
        $command = strtok(trim($tokens[1]->text, '\'"'), " \n");
        yield "artisan $command";
        preg_match_all('/\{\s*([\w|-]+=?)/', $tokens[1]->text, $options);
        yield from array_map(fn (string $option) => "artisan $command $option", $options[1]);
    } elseif ($head[0]->is(T_USE)) {
        yield from array_map(fn (string $trait) => "$class is $trait", texts($head, T_STRING));
    } elseif (!texts($head, [T_PRIVATE, T_PROTECTED])) {
        yield $class . (texts($head, [T_CONST, T_CASE, T_STATIC]) ? '::' : '->') . $name;
    }
}

/** Lists the class of a file, what it extends, implements and uses, and its public members. */
function declared(string $source): Generator
{
    // A piece of a string may look like a bracket.
    $counts = fn (PhpToken $token) => !$token->isIgnorable() && !$token->is(T_ENCAPSED_AND_WHITESPACE);
    $marks = fn (PhpToken $token) => $token->is(T_DOC_COMMENT) && str_contains($token->text, '@internal');
    $tokens = array_values(array_filter(PhpToken::tokenize($source), fn ($token) => $counts($token) || $marks($token)));

    takeUntil($tokens, [T_NAMESPACE]);
    $namespace = $tokens[1]->text;
    takeUntil($tokens, [T_CLASS, T_INTERFACE, T_TRAIT, T_ENUM]);
    $names = texts(takeUntil($tokens, ['{']), [T_STRING, T_NAME_QUALIFIED, T_NAME_FULLY_QUALIFIED]);

    yield $class = $namespace . '\\' . array_shift($names);
    yield from array_map(fn (string $parent) => "$class is $parent", $names);

    while (array_shift($tokens) && $member = takeUntil($tokens, [';', '{', '}'])) {
        yield from member($class, $member);
        if ($tokens[0]->is('{')) {
            array_shift($tokens);
            takeUntil($tokens, ['}']);
        }
    }
}

$package = json_decode(file_get_contents("$argv[1]/composer.json"), true, flags: JSON_THROW_ON_ERROR);
echo "composer {$package['name']}\n";
foreach ($package['extra']['laravel']['providers'] ?? [] as $provider) {
    echo "provider $provider\n";
}

$sources = [];
foreach ($package['autoload']['psr-4'] as $folder) {
    $files = new RecursiveIteratorIterator(new RecursiveDirectoryIterator("$argv[1]/$folder"));
    foreach (new RegexIterator($files, '~/[A-Z]\w*\.php$~') as $path => $_) {
        $sources[$path] = file_get_contents($path);
    }
}

// That a class has an internal interface or trait is internal too.
$internal = preg_grep('~^(?: \*|/\*\*) @internal\b~m', $sources);
$mixins = array_keys(preg_grep('/^(interface|trait) /m', $internal));
$hidden = array_map(fn (string $path) => ' is ' . basename($path, '.php'), $mixins);

foreach ($sources as $path => $source) {
    foreach (declared($source) as $name) {
        $isInternal = isset($internal[$path]) || in_array(strstr($name, ' is '), $hidden, true);
        echo $isInternal && !str_starts_with($name, 'internal ') ? 'internal ' : '', "$name\n";
    }
}
